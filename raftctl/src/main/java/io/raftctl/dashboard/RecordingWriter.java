package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftctl.cli.VersionCommand;
import io.raftctl.cli.output.Json;
import io.raftctl.dashboard.model.Poll;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Records dashboard polls in a file for later replay. Each poll is one line, written in a single
 * call, so the file stays playable if the process is killed. A write error, such as a full disk,
 * stops the recording but not the dashboard. Only one thread may add polls.
 */
final class RecordingWriter implements Closeable {
    private static final FileAttribute<?> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /**
     * The recording's file. A {@code FileChannel} is not used, because a channel closes if the
     * writing thread is interrupted.
     */
    private final RandomAccessFile file;

    private final RecordingCodec codec = new RecordingCodec();

    /** The file offset after the last complete line. */
    private long length;

    private volatile @Nullable String error;

    /** Creates a writer for an empty file. */
    RecordingWriter(RandomAccessFile file) {
        this.file = file;
    }

    /** Creates the file and writes the header. Fails if the file exists or cannot be written. */
    static RecordingWriter create(Path file, Duration refresh) {
        try {
            Path created = Files.createFile(file, PRIVATE);
            RecordingWriter recorder =
                    new RecordingWriter(new RandomAccessFile(created.toFile(), "rw"));
            recorder.writeHeader(refresh);
            return recorder;
        } catch (FileAlreadyExistsException e) {
            throw new Failure(ErrorCode.REFUSED, file + " exists")
                    .withNext("set --record to the name of a new file");
        } catch (NoSuchFileException e) {
            throw new Failure(ErrorCode.NOT_FOUND, "the directory of " + file + " does not exist")
                    .withNext("create the directory first");
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED, "cannot write " + file + ": " + FileProblem.reason(e))
                    .withNext("set --record to a file in a directory that you can write to");
        }
    }

    void writeHeader(Duration refresh) throws IOException {
        append(header(refresh));
    }

    /** Returns the first line of a recording. */
    static String header(Duration refresh) {
        return Json.object(json -> json.put("recording", RecordingReader.KIND)
                .put("format", RecordingReader.FORMAT)
                .put("version", VersionCommand.current())
                .put("refreshMs", refresh.toMillis()));
    }

    /** Appends a poll. Does nothing after a write error. */
    void add(Poll poll) {
        if (error != null) {
            return;
        }
        try {
            append(codec.write(poll));
        } catch (IOException e) {
            error = e.getMessage() + dropPartialLine();
        }
    }

    private void append(String line) throws IOException {
        file.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        length = file.getFilePointer();
    }

    /**
     * Removes a partly written line. Returns "" on success, or else text to append to the error
     * message.
     */
    private String dropPartialLine() {
        try {
            file.setLength(length);
            return "";
        } catch (IOException e) {
            return "; the incomplete last line could not be removed: " + e.getMessage();
        }
    }

    /** Returns the error that stopped the recording early, or null if there was none. */
    @Nullable
    String error() {
        return error;
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            error = String.valueOf(e.getMessage());
        }
    }
}
