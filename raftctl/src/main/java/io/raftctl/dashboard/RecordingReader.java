package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.dashboard.model.Poll;
import io.raftd.files.FileProblem;
import io.raftd.files.TextFile;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.InvalidInputException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a dashboard recording made by {@link RecordingWriter}. The file has a header line, followed
 * by one line per poll. Blank lines are ignored. If the last line is incomplete, the lines before
 * it can still be played.
 */
final class RecordingReader implements Closeable {
    /** The header value that identifies a file as a recording. */
    static final String KIND = "raftctl dashboard";

    /** The format version of the lines after the header. */
    static final int FORMAT = 1;

    private static final String CHECK_FILE = "specify a file written by raftctl dashboard --record";

    private final String name;
    private final TextFile in;
    private final RecordingCodec codec = new RecordingCodec();
    private long refreshMs;
    private @Nullable Failure error;
    private @Nullable String truncation;

    private RecordingReader(InputStream in, String name) {
        this.name = name;
        this.in = new TextFile(in, name);
    }

    /** Opens a file. Fails if it is missing or is not a recording in a supported format. */
    static RecordingReader open(Path file) {
        if (Files.isDirectory(file)) {
            throw new Failure(ErrorCode.FAILED, file + " is a directory, not a recording")
                    .withNext(CHECK_FILE);
        }
        try {
            return open(Files.newInputStream(file), file.toString());
        } catch (NoSuchFileException e) {
            throw new Failure(ErrorCode.NOT_FOUND, file + " does not exist").withNext(CHECK_FILE);
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    /** Reads a recording from a stream. Error messages call the stream {@code name}. */
    static RecordingReader open(InputStream in, String name) {
        RecordingReader recording = new RecordingReader(in, name);
        try {
            recording.readHeader();
            return recording;
        } catch (Failure e) {
            recording.close();
            throw e;
        }
    }

    private void readHeader() {
        try {
            String line = line();
            if (line == null) {
                throw notARecording("it is empty");
            }
            JsonFields header = JsonFields.of(line);
            if (!header.string("recording").equals(KIND)) {
                throw notARecording("its header does not contain '" + KIND + "'");
            }
            if (header.number("format") != FORMAT) {
                throw Failure.usage(name + " uses the unsupported recording format "
                                + header.number("format") + "; this raftctl supports only format "
                                + FORMAT)
                        .withNext("play it with raftctl " + header.string("version"));
            }
            refreshMs = header.number("refreshMs");
        } catch (InvalidInputException e) {
            throw notARecording("it is not UTF-8 or UTF-16 text");
        } catch (IllegalArgumentException e) {
            throw notARecording(
                    "line " + in.lineNumber() + " is not a valid header: " + e.getMessage());
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    private Failure notARecording(String cause) {
        return Failure.usage(name + " is not a dashboard recording")
                .withDetails(List.of(cause))
                .withNext(CHECK_FILE);
    }

    private static Failure unreadable(String name, IOException cause) {
        return new Failure(
                        ErrorCode.FAILED, "cannot read " + name + ": " + FileProblem.reason(cause))
                .withNext("check the path and its permissions");
    }

    /** Returns the poll interval that was used while recording. */
    long refreshMs() {
        return refreshMs;
    }

    /** Returns the next poll, or null at the end of the file or after an {@link #error}. */
    @Nullable
    Poll next() {
        try {
            String line = error == null ? line() : null;
            return line == null ? null : codec.read(line);
        } catch (IOException e) {
            error = unreadable(name, e);
        } catch (IllegalArgumentException e) {
            rejectLine(e);
        }
        return null;
    }

    private void rejectLine(IllegalArgumentException cause) {
        String place = name + ":" + in.lineNumber();
        if (in.lineEnd().isEmpty()) {
            truncation = place + ": the last line is incomplete and was skipped";
        } else if (cause instanceof InvalidInputException input) {
            error = new Failure(ErrorCode.CORRUPT, String.valueOf(input.getMessage()))
                    .withNext(input.next());
        } else {
            error = new Failure(
                            ErrorCode.CORRUPT,
                            place + ": the line is damaged: " + cause.getMessage())
                    .withNext("if this file is a copy, copy the original recording again");
        }
    }

    /** Returns the I/O error or the damage that stopped this reader, or null if there was none. */
    @Nullable
    Failure error() {
        return error;
    }

    /** Returns a warning if reading has reached an incomplete last line, otherwise null. */
    @Nullable
    String truncation() {
        return truncation;
    }

    /** Returns the next line that is not blank, or null if none is left. */
    private @Nullable String line() throws IOException {
        String line = in.readLine();
        while (line != null && line.isBlank()) {
            line = in.readLine();
        }
        return line;
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            error = unreadable(name, e);
        }
    }
}
