package io.raftd.logging;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A file of diagnostic messages that takes bounded space: when it is full, it replaces its
 * predecessor, and a new one begins. Each write goes to the file that then has the name, so another
 * program may move, truncate or delete it without a signal. This class is not thread-safe.
 */
public final class LogFile extends OutputStream {
    /** The suffix of the predecessor. The usual ".1" would overwrite a file of logrotate. */
    public static final String OLD = ".old";

    public static final long MAX_BYTES = 8 << 20;

    private final long maxBytes;
    private Path path;
    private @Nullable FileChannel channel;
    private @Nullable Object inode;
    private boolean regular;

    public LogFile(Path path, long maxBytes) {
        this.path = path;
        this.maxBytes = maxBytes;
    }

    /** Opens or creates the file. If that fails, each write tries again. */
    public void open() throws IOException {
        var _ = current();
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b});
    }

    /** Appends the bytes as a whole, or not at all. */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        FileChannel file = current();
        if (regular && file.size() > 0 && file.size() + length > maxBytes) {
            rotate(file);
            file = current();
        }
        ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
        try {
            while (rest.hasRemaining()) {
                file.write(rest);
            }
        } finally {
            int written = length - rest.remaining();
            if (regular && written > 0 && written < length) {
                file.truncate(file.size() - written);
            }
        }
    }

    private void rotate(FileChannel full) throws IOException {
        try {
            Files.move(path, Path.of(path + OLD), StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException cannotRename) {
            // The file is a mount point, or its directory is another user's.
            full.truncate(0);
        }
    }

    private FileChannel current() throws IOException {
        if (channel == null || regular && isReplaced()) {
            close();
            FileChannel opened = FileChannel.open(path, CREATE, APPEND);
            channel = opened;
            BasicFileAttributes attributes = attributes();
            regular = attributes.isRegularFile();
            inode = attributes.fileKey();
            // Never rename a link, such as /dev/stderr.
            path = regular ? path.toRealPath() : path;
            return opened;
        }
        return channel;
    }

    private boolean isReplaced() throws IOException {
        try {
            return !attributes().fileKey().equals(inode);
        } catch (NoSuchFileException gone) {
            return true;
        }
    }

    private BasicFileAttributes attributes() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class);
    }

    @Override
    public void close() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
