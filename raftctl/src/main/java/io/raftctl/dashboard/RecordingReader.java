package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.output.JsonFields;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads a dashboard recording made by {@link RecordingWriter}. The file has a header line, followed
 * by one line per poll. If the last line is incomplete, the lines before it can still be played.
 */
final class RecordingReader implements Closeable {
    /** The header value that identifies a file as a recording. */
    static final String KIND = "raftctl dashboard";

    /** The format version of the lines after the header. */
    static final int FORMAT = 1;

    private static final int MAX_LINE_BYTES = 64 << 20;

    private final String name;
    private final InputStream in;
    private final RecordingCodec codec = new RecordingCodec();
    private long refreshMs;
    private long number;
    private @Nullable Failure error;
    private @Nullable String truncation;

    private RecordingReader(String name, InputStream in) {
        this.name = name;
        this.in = in;
    }

    /**
     * Opens a recording. Fails if the file is missing or is not a recording in a supported format.
     */
    static RecordingReader open(Path file) {
        try {
            RecordingReader recording = new RecordingReader(
                    file.toString(), new BufferedInputStream(Files.newInputStream(file)));
            try {
                recording.readHeader();
                return recording;
            } catch (IOException | Failure e) {
                recording.close();
                throw e;
            }
        } catch (NoSuchFileException e) {
            throw new Failure(ErrorCode.NOT_FOUND, "no file " + file);
        } catch (IOException e) {
            throw new Failure(
                    ErrorCode.FAILED, "can't read " + file + ": " + FileProblem.reason(e));
        }
    }

    private void readHeader() throws IOException {
        String line = line();
        if (line == null) {
            throw notARecording();
        }
        try {
            JsonFields header = JsonFields.of(line);
            if (!header.string("recording").equals(KIND)) {
                throw notARecording();
            }
            if (header.number("format") != FORMAT) {
                throw Failure.usage(name + " is a recording of format " + header.number("format")
                        + ", made by version " + header.string("version")
                        + "; this one plays format " + FORMAT);
            }
            refreshMs = header.number("refreshMs");
        } catch (IllegalArgumentException e) {
            throw notARecording();
        }
    }

    private Failure notARecording() {
        return Failure.usage(name + " is no recording of a dashboard");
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
            error = new Failure(ErrorCode.FAILED, "can't read " + name + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            error = new Failure(
                    ErrorCode.CORRUPT, name + ":" + number + ": no look: " + e.getMessage());
        }
        return null;
    }

    /**
     * Returns the I/O error or corruption that made this reader stop, or null if there was none.
     */
    @Nullable
    Failure error() {
        return error;
    }

    /** Returns a warning if reading has reached an incomplete last line, otherwise null. */
    @Nullable
    String truncation() {
        return truncation;
    }

    /** Returns the next complete line, or null if none is left. */
    private @Nullable String line() throws IOException {
        number++;
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int b = in.read();
        while (b >= 0 && b != '\n' && line.size() < MAX_LINE_BYTES) {
            line.write(b);
            b = in.read();
        }
        if (b == '\n') {
            return line.toString(StandardCharsets.UTF_8);
        }
        if (line.size() > 0) {
            truncation = name + ":" + number + ": the recording is cut off within a look";
        }
        return null;
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            error = new Failure(ErrorCode.FAILED, "can't read " + name + ": " + e.getMessage());
        }
    }
}
