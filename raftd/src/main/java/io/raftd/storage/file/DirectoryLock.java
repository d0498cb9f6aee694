package io.raftd.storage.file;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Locks a data directory against other processes.
 *
 * <p>People who see a lock error tend to delete the file named {@code lock}, and a lock on a
 * deleted file protects nothing. This class therefore locks a second, hidden file as well. Both
 * files contain the id of the process that holds the exclusive lock.
 */
public final class DirectoryLock implements Closeable {
    public static final String FILE = "lock";

    /**
     * The second lock file. Directory listings and shell wildcards omit this hidden file, so it is
     * unlikely to be deleted.
     */
    static final String HIDDEN = ".raftd";

    private final List<FileChannel> held = new ArrayList<>();

    private DirectoryLock() {}

    /** Locks the directory exclusively. Throws StorageFailure if another process has locked it. */
    public static DirectoryLock exclusive(Path root) throws IOException {
        DirectoryLock lock = new DirectoryLock();
        try {
            for (String name : List.of(FILE, HIDDEN)) {
                FileChannel channel = FileChannel.open(
                        root.resolve(name), Set.of(CREATE, READ, WRITE), OwnerOnly.FILE);
                lock.hold(root, channel, false);
            }
            for (FileChannel channel : lock.held) {
                channel.truncate(0);
                channel.write(
                        US_ASCII.encode(Long.toString(ProcessHandle.current().pid())), 0);
            }
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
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
        if (channel.tryLock(0, Long.MAX_VALUE, shared) == null) {
            ByteBuffer pid = ByteBuffer.allocate(20);
            channel.read(pid, 0);
            throw inUse(
                    root,
                    "raftd (process " + new String(pid.array(), 0, pid.position(), US_ASCII) + ")");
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
    }
}
