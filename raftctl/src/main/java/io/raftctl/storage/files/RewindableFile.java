package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * An open snapshot file that can be read more than once. A restore reads the file once to verify
 * it, and then again to get the keys. Input from a pipe is copied to a temporary file.
 */
public final class RewindableFile implements Closeable {
    private final InputFile input;
    private final FileChannel channel;

    private RewindableFile(InputFile input, FileChannel channel) {
        this.input = input;
        this.channel = channel;
    }

    /**
     * Opens the input.
     *
     * @param scratch the directory for the temporary file
     * @throws DirectoryException if the input cannot be read or copied
     */
    public static RewindableFile open(InputFile input, Path scratch) {
        Path path = input.path();
        try {
            if (!InputFile.isStream(path)
                    && (Files.isRegularFile(path) || Files.isDirectory(path))) {
                return new RewindableFile(input, FileChannel.open(path));
            }
            try (InputStream in = input.open()) {
                return new RewindableFile(input, copy(input.name(), in, scratch));
            }
        } catch (IOException e) {
            throw input.unreadable(SnapshotFile.KIND, e);
        }
    }

    /** Returns the directory for temporary files. */
    public static Path scratch(Map<String, String> environment) {
        String directory = environment.getOrDefault("TMPDIR", "");
        return Path.of(directory.isEmpty() ? "/tmp" : directory);
    }

    /**
     * Opens a file that only its owner can read. The file is unlinked as soon as it is open, so
     * even a killed process leaves no data on the disk.
     */
    public static FileChannel temporary(String name, Path scratch) {
        try {
            return FileChannel.open(
                    Files.createTempFile(scratch, "raftctl-", ".snap"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw cannotCopy(name, scratch, e);
        }
    }

    private static FileChannel copy(String name, InputStream in, Path scratch) throws IOException {
        FileChannel copy = temporary(name, scratch);
        try {
            in.transferTo(Channels.newOutputStream(copy));
            return copy;
        } catch (IOException e) {
            copy.close();
            throw cannotCopy(name, scratch, e);
        }
    }

    /** Explains why a temporary file cannot be written. */
    public static DirectoryException cannotCopy(String name, Path scratch, IOException e) {
        return new DirectoryException(
                ErrorCode.FAILED,
                "cannot copy " + name + " to " + scratch + ": " + FileProblem.reason(e),
                "set TMPDIR to a directory with enough space for a copy of the file");
    }

    /** Returns the open file. The caller must not close it. */
    public FileChannel channel() {
        return channel;
    }

    public InputFile input() {
        return input;
    }

    /** Returns the uncompressed content from its first byte. The caller must not close it. */
    public InputStream rewind() throws IOException {
        return rewind(input.meters());
    }

    /** Works like {@link #rewind()}, but reports the progress to these meters. */
    public InputStream rewind(ByteMeters meters) throws IOException {
        InputStream stored = Channels.newInputStream(channel.position(0));
        return Gzip.unpacked(input.name(), meters.reading(input.name(), channel.size(), stored));
    }

    /** Returns the error for a file whose content differs between two reads. */
    public DamageException modified() {
        return new DamageException(
                input.name() + " changed during the restore",
                List.of(),
                "wait until the file is complete, then run this command again");
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw input.unreadable(SnapshotFile.KIND, e);
        }
    }
}
