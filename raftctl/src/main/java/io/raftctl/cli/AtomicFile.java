package io.raftctl.cli;

import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes a file that appears under its final name only when it is complete and durable.
 *
 * <p>The data goes to a temporary file in the same directory, and {@link #publish} renames that
 * file. An unpublished file is deleted on close, or when a signal terminates the process. Only the
 * owner can read the file.
 */
public final class AtomicFile implements Closeable {
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private final Thread atExit = new Thread(this::discard, "discard");

    private AtomicFile(Path target, Path temporary, FileChannel channel) {
        this.target = target;
        this.temporary = temporary;
        this.channel = channel;
    }

    /**
     * Checks that the file may be created or replaced, and returns the path to write to. Symbolic
     * links to an existing file are resolved.
     */
    public static Path target(Path name, boolean overwrite) {
        if (!Files.exists(name, LinkOption.NOFOLLOW_LINKS)) {
            Path directory = directory(name);
            if (!Files.isDirectory(directory)) {
                throw new Failure(ErrorCode.NOT_FOUND, "directory " + directory + " does not exist")
                        .withNext("create it, or choose another file name");
            }
            return name;
        }
        if (!Files.isRegularFile(name)) {
            throw Failure.usage(name + " is not a regular file")
                    .withNext("choose another file name");
        }
        if (!overwrite) {
            throw new Failure(ErrorCode.REFUSED, name + " exists")
                    .withNext("add --overwrite to replace it");
        }
        try {
            return name.toRealPath();
        } catch (IOException e) {
            throw failed(name, e);
        }
    }

    private static Path directory(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw Failure.usage(file + " is not a file name");
        }
        return parent;
    }

    /** Creates the temporary file for {@code target}. */
    public static AtomicFile create(Path target) {
        try {
            Path temporary = Files.createTempFile(
                    directory(target),
                    target.getFileName() + ".tmp-",
                    "",
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            AtomicFile file = new AtomicFile(
                    target, temporary, FileChannel.open(temporary, StandardOpenOption.WRITE));
            Runtime.getRuntime().addShutdownHook(file.atExit);
            return file;
        } catch (IOException e) {
            throw failed(target, e);
        }
    }

    /** Appends bytes to the temporary file. */
    public void write(byte[] bytes) {
        try {
            ByteBuffer from = ByteBuffer.wrap(bytes);
            while (from.hasRemaining()) {
                channel.write(from);
            }
        } catch (IOException e) {
            throw failed(target, e);
        }
    }

    /**
     * Fsyncs the temporary file and opens it, so that the caller can verify it before it is
     * published.
     */
    public InputStream readBack() {
        try {
            channel.force(true);
            return Files.newInputStream(temporary);
        } catch (IOException e) {
            throw failed(target, e);
        }
    }

    /** Fsyncs the file, renames it to its final name, and fsyncs the directory. */
    public void publish() {
        try {
            channel.force(true);
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel parent =
                    FileChannel.open(directory(target), StandardOpenOption.READ)) {
                parent.force(true);
            }
        } catch (IOException e) {
            throw failed(target, e);
        }
    }

    private static Failure failed(Path target, IOException e) {
        return e instanceof ClosedByInterruptException
                ? new Failure(ErrorCode.INTERRUPTED, "interrupted")
                : new Failure(
                                ErrorCode.FAILED,
                                "cannot write " + target + ": " + FileProblem.reason(e))
                        .withNext("check the directory's permissions and free space");
    }

    private void discard() {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            throw failed(target, e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw failed(target, e);
        } finally {
            discard();
            removeShutdownHook();
        }
    }

    private void removeShutdownHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException shuttingDown) {
            // The JVM is shutting down and has already started the hook.
            return;
        }
    }
}
