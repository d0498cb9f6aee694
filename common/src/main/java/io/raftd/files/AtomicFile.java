package io.raftd.files;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file that appears under its final name only when it is complete and durable.
 *
 * <p>The data goes to a temporary file in the same directory, and {@link #publish} renames that
 * file. An unpublished file is deleted on close, or when a signal terminates the process. Only the
 * owner can read the file.
 */
public final class AtomicFile implements Closeable {
    /** Turns an I/O error into the caller's kind of exception. */
    public interface Errors extends Function<IOException, RuntimeException> {}

    /** The file has its new name, but may lose it in a power failure. */
    public static final class NotDurableException extends IOException {
        private static final long serialVersionUID = 1;

        NotDurableException(IOException cause) {
            super(FileProblem.reason(cause), cause);
        }
    }

    /** The bytes between two fsyncs. One large fsync would stall a node on the same disk. */
    private static final int STEP = 8 << 20;

    private final Errors failure;
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private long unsynced;

    private AtomicFile(Path target, Path temporary, Errors failure) throws IOException {
        this.failure = failure;
        this.target = target;
        this.temporary = temporary;
        channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
        temporary.toFile().deleteOnExit();
    }

    public static Path directory(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    /** Creates the temporary file for {@code target}. */
    public static AtomicFile create(Path target, Errors failure) {
        try {
            requireReplaceable(target);
            Path temporary = Files.createTempFile(
                    directory(target),
                    target.getFileName() + ".tmp-",
                    "",
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            return new AtomicFile(target, temporary, failure);
        } catch (IOException e) {
            throw failure.apply(e);
        }
    }

    /** Writes and publishes a whole file. */
    public static void save(Path target, byte[] bytes, Errors failure) {
        try (AtomicFile file = create(target, failure)) {
            file.write(bytes);
            file.publish();
        }
    }

    /**
     * Replaces a file that has only one writer, by way of NAME.tmp, so that crashes leave at most
     * one such file. If {@code mode}, such as "rw-r--r--", is null, the umask decides. A stream or
     * a link stays, and is written to.
     */
    public static void replace(Path target, String text, @Nullable String mode, boolean fsync)
            throws IOException {
        if (FileKind.of(target) == FileKind.STREAM) {
            Files.writeString(target, text, StandardOpenOption.APPEND);
            return;
        }
        requireReplaceable(target);
        if (Files.isSymbolicLink(target)) {
            // Let the kernel follow it, which refuses another user's link in a shared directory.
            Files.writeString(target, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            replace(target.toRealPath(), text, mode, fsync);
            return;
        }
        Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
        Files.deleteIfExists(temporary);
        Files.writeString(temporary, text, StandardOpenOption.CREATE_NEW);
        if (mode != null) {
            Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(mode));
        }
        if (fsync) {
            fsync(temporary);
        }
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void requireReplaceable(Path target) throws IOException {
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw new IOException(
                    Files.isDirectory(target) ? "Is a directory" : "Not a regular file");
        }
    }

    /**
     * Renames a file or a directory atomically, and makes the new name durable.
     *
     * @throws NotDurableException if only the second step has failed
     */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        try {
            fsyncDirectory(directory(to));
        } catch (IOException e) {
            throw new NotDurableException(e);
        }
    }

    /** Fsyncs a directory, unless that cannot be done there, as on some network file systems. */
    public static void fsyncDirectory(Path directory) throws IOException {
        try {
            fsync(directory);
        } catch (IOException e) {
            if (!FileProblem.isUnavailable(e)) {
                throw e;
            }
        }
    }

    /** Fsyncs a file or a directory, through a channel that an interrupt does not close. */
    private static void fsync(Path path) throws IOException {
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(path)) {
            channel.force(true);
        }
    }

    /** Appends bytes to the temporary file. */
    public void write(byte[] bytes) {
        write(ByteBuffer.wrap(bytes));
    }

    /** Returns a stream that appends to the temporary file, and that need not be closed. */
    public OutputStream stream() {
        return new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                AtomicFile.this.write(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    private void write(ByteBuffer from) {
        try {
            while (from.hasRemaining()) {
                unsynced += channel.write(from);
            }
            if (unsynced >= STEP) {
                channel.force(false);
                unsynced = 0;
            }
        } catch (IOException e) {
            throw failure.apply(e);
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
            throw failure.apply(e);
        }
    }

    /** Fsyncs the file, renames it to its final name, and fsyncs the directory. */
    public void publish() {
        try {
            channel.force(true);
            move(temporary, target);
        } catch (IOException e) {
            throw failure.apply(e);
        }
    }

    @Override
    public void close() {
        try (channel) {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            throw failure.apply(e);
        }
    }
}
