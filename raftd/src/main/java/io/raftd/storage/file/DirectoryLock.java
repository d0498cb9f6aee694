package io.raftd.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Locks a data directory against other processes.
 *
 * <p>People who see a lock error tend to delete the file named {@code lock}, and a lock on a
 * deleted file protects nothing. This class therefore locks a second, hidden file as well. The
 * visible file contains the id of the last process that took the exclusive lock. The hidden one has
 * the id of the last node, and a note of that node in further lines.
 */
public final class DirectoryLock implements Closeable {
    public static final String FILE = "lock";

    /**
     * The second lock file. Directory listings and shell wildcards omit this hidden file, so it is
     * unlikely to be deleted.
     */
    public static final String HIDDEN = ".raftd";

    /** The range that is locked. Those who stop the holder take turns by the byte after it. */
    public static final long LOCKED_BYTES = 1 << 20;

    /** A process that shares a lock on this byte wants the holder to stop only if that is safe. */
    public static final long SAFE_STOP_BYTE = LOCKED_BYTES + 1;

    /** Ends the note of a node that stores its settings, which 2.0.0 does not. */
    public static final String REMEMBERS = "\nremembers its start\n";

    private static final int MAX_BYTES = 64 << 10;
    private static final Pattern CONTENT = Pattern.compile("(\\d{1,9})\n?(.*)", Pattern.DOTALL);

    private final List<FileChannel> held = new ArrayList<>();

    /** The exclusively locked directory. An open directory can be searched after it was moved. */
    private @Nullable DirectoryStream<Path> directory;

    /** What a lock file holds. The id is -1 if there is none. */
    public record Content(long pid, String note) {}

    private DirectoryLock() {}

    /** Returns the lock files, beginning with the one that has the note. */
    public static List<Path> files(Path root) {
        return List.of(root.resolve(HIDDEN), root.resolve(FILE));
    }

    /** Reads a lock file. This would release a lock of this process. */
    public static Content read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ)) {
            return read(channel);
        }
    }

    public static Content read(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
        channel.read(bytes, 0);
        Matcher lines = CONTENT.matcher(UTF_8.decode(bytes.flip()));
        return lines.lookingAt()
                ? new Content(Long.parseLong(lines.group(1)), lines.group(2))
                : new Content(-1, "");
    }

    /** Replaces the note of an exclusive lock. */
    void note(String lines) throws IOException {
        String text = ProcessHandle.current().pid() + "\n" + lines + REMEMBERS;
        held.get(1).write(UTF_8.encode(text), 0);
    }

    /** Makes the note durable. */
    void fsyncNote() throws IOException {
        held.get(1).force(false);
    }

    /** Returns whether another process has locked {@link #SAFE_STOP_BYTE}. */
    synchronized boolean isSafeStopWanted() throws IOException {
        try (FileLock free = held.get(1).tryLock(SAFE_STOP_BYTE, 1, false)) {
            return free == null;
        }
    }

    /** See {@link DataFiles#hasWhereverItIs}. */
    boolean directoryHas(String file) {
        try {
            return directory instanceof SecureDirectoryStream<Path> open
                    && open.getFileAttributeView(Path.of(file), BasicFileAttributeView.class)
                            .readAttributes()
                            .isRegularFile();
        } catch (IOException missing) {
            return false;
        }
    }

    /**
     * Locks the directory exclusively. Only a node discards the note of the last one. Throws
     * StorageFailure if another process has the lock.
     */
    @SuppressWarnings("StreamResourceLeak") // The lock closes the directory.
    public static DirectoryLock exclusive(Path root, boolean forNode) throws IOException {
        DirectoryLock lock = new DirectoryLock();
        try {
            for (String name : List.of(FILE, HIDDEN)) {
                FileChannel channel = FileChannel.open(
                        root.resolve(name), Set.of(CREATE, READ, WRITE), OwnerOnly.FILE);
                lock.hold(root, channel, false);
            }
            lock.directory = Files.newDirectoryStream(root);
            String pid = Long.toString(ProcessHandle.current().pid());
            replace(lock.held.get(0), pid);
            if (forNode) {
                replace(lock.held.get(1), pid + REMEMBERS);
            }
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Writing before truncating keeps the file's block, which a full disk might not give back. */
    private static void replace(FileChannel channel, String text) throws IOException {
        channel.write(UTF_8.encode(text + "\n"), 0);
        channel.truncate(text.length());
    }

    /**
     * Takes a shared lock, so that no node changes the directory while it is read. Does not create
     * missing lock files, because their absence means that no node is running.
     */
    public static DirectoryLock shared(Path root) throws IOException {
        DirectoryLock lock = new DirectoryLock();
        try {
            for (String name : List.of(FILE, HIDDEN)) {
                if (Files.exists(root.resolve(name))) {
                    lock.hold(root, FileChannel.open(root.resolve(name), READ), true);
                }
            }
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void hold(Path root, FileChannel channel, boolean shared) throws IOException {
        held.add(channel);
        if (channel.tryLock(0, LOCKED_BYTES, shared) == null) {
            // A reader leaves the id of the last node in the file.
            boolean isRead = !shared && channel.tryLock(0, LOCKED_BYTES, true) != null;
            long pid = read(channel).pid;
            throw inUse(
                    root, isRead || pid < 0 ? "another process" : "raftd (process " + pid + ")");
        }
    }

    /** Returns the failure that reports the directory as in use by {@code by}. */
    public static StorageFailure inUse(Path root, String by) {
        return new StorageFailure(Kind.IN_USE, by + " uses " + root, "stop it first");
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : held) {
            channel.close();
        }
        if (directory != null) {
            directory.close();
        }
    }
}
