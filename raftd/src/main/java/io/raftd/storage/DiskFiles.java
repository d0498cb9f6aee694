package io.raftd.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.raftd.storage.directory.DirectoryLayout;
import io.raftd.storage.directory.DirectoryLock;
import io.raftd.storage.directory.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A directory of the file system, locked against any other use while this is open. Its thread must
 * never be interrupted: that would close the files. Nothing is mapped.
 */
public final class DiskFiles implements Files {
    static final String LOCK = DirectoryLock.FILE;

    /**
     * The most files that stay open. A log has any number of them, and the connections of clients
     * need the process's descriptors too.
     */
    private static final int MAX_OPEN = 16;

    private static final Set<String> UNRESERVED =
            Set.of("btrfs", "zfs", "bcachefs", "cifs", "smb3", "ceph", "9p");

    /**
     * Directories open in this process. The lock is the process's, so it cannot tell two users in
     * here apart, and closing any channel to its file would release it.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final FileStore store;
    private final boolean readOnly;

    /** This is not the one that holds the directory. */
    private final boolean guest;

    private final @Nullable DirectoryLock lock;
    private final LongConsumer fsynced;

    /** By name, the least recently used one first. */
    private final Map<String, OpenFile> open = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * A file with writes that are not fsynced stays open, so that no error of their write-back is
     * missed.
     */
    private static final class OpenFile {
        final FileChannel channel;
        boolean written;
        boolean resized;

        OpenFile(FileChannel channel) {
            this.channel = channel;
        }
    }

    private DiskFiles(
            Path root,
            FileStore store,
            boolean readOnly,
            boolean guest,
            @Nullable DirectoryLock lock,
            LongConsumer fsynced) {
        this.root = root;
        this.store = store;
        this.readOnly = readOnly;
        this.guest = guest;
        this.lock = lock;
        this.fsynced = fsynced;
    }

    /**
     * Opens a directory, which is created durably when it is missing. Throws StorageFailure when it
     * is in use, IOException when it cannot be created or written.
     *
     * @param fsynced is told the ns that each fsync of a file took
     */
    public static DiskFiles open(Path directory, LongConsumer fsynced) throws IOException {
        createDirectories(directory.toAbsolutePath(), OwnerOnly.DIRECTORY);
        return open(directory, false, fsynced);
    }

    /**
     * Opens an existing directory of a node that does not run, to read; nothing in it is created or
     * changed.
     */
    public static DiskFiles openToRead(Path directory) throws IOException {
        return open(directory, true, nanos -> {});
    }

    /**
     * Opens an existing directory to read what a running node may be changing meanwhile; nothing in
     * it is created or changed.
     */
    public static DiskFiles openUnlocked(Path directory) throws IOException {
        Path root = directory.toRealPath();
        FileStore store = java.nio.file.Files.getFileStore(root);
        return new DiskFiles(root, store, true, true, null, nanos -> {});
    }

    private static DiskFiles open(Path directory, boolean readOnly, LongConsumer fsynced)
            throws IOException {
        Path root = directory.toRealPath();
        if (!HELD.add(root)) {
            throw DirectoryLock.inUse(root, "this process");
        }
        try {
            FileStore store = java.nio.file.Files.getFileStore(root);
            DirectoryLock lock =
                    readOnly ? DirectoryLock.shared(root) : DirectoryLock.exclusive(root);
            return new DiskFiles(root, store, readOnly, false, lock, fsynced);
        } catch (IOException | RuntimeException e) {
            HELD.remove(root);
            throw e;
        }
    }

    /** Creates a directory and those above it, durably. */
    private static void createDirectories(Path directory, FileAttribute<?>... permissions)
            throws IOException {
        Path parent = directory.getParent();
        if (!java.nio.file.Files.isDirectory(directory) && parent != null) {
            createDirectories(parent);
            java.nio.file.Files.createDirectory(directory, permissions);
            try (FileChannel channel = FileChannel.open(parent, READ)) {
                channel.force(true);
            }
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        Path path = path(directory);
        try {
            return opening(() -> DirectoryLayout.names(path));
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    @Override
    public long size(String file) throws IOException {
        return opened(file).channel.size();
    }

    @Override
    public int read(String file, long position, ByteBuffer into) throws IOException {
        FileChannel channel = opened(file).channel;
        int done = 0;
        while (into.hasRemaining()) {
            int n = channel.read(into, position + done);
            if (n < 0) {
                break;
            }
            done += n;
        }
        return done;
    }

    @Override
    public void create(String file) throws IOException {
        forget(file);
        taking(1, file, () -> {
            keep(file, CREATE, READ, WRITE, TRUNCATE_EXISTING).resized = true;
        });
    }

    @Override
    public void write(String file, long position, ByteBuffer from) throws IOException {
        OpenFile f = opened(file);
        f.written = true;
        f.resized |= position + from.remaining() > f.channel.size();
        taking(from.remaining(), file, () -> {
            long at = position;
            while (from.hasRemaining()) {
                at += f.channel.write(from, at);
            }
        });
    }

    private interface Action {
        void run() throws IOException;
    }

    /**
     * Does what may take so many bytes of the disk. Some file systems look for room only at the
     * fsync, and all of them may need some for a name.
     */
    private void taking(int bytes, String file, Action action) throws IOException {
        try {
            action.run();
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage());
            boolean full = message.contains("No space left")
                    || message.contains("quota exceeded")
                    || freeBytes() < bytes;
            throw full ? new NoSpaceException(file, e) : e;
        }
    }

    @Override
    public void fsync(String file) throws IOException {
        OpenFile f = opened(file);
        long start = System.nanoTime();
        taking(0, file, () -> f.channel.force(f.resized));
        fsynced.accept(System.nanoTime() - start);
        f.written = false;
        f.resized = false;
    }

    @Override
    public void truncate(String file, long size) throws IOException {
        OpenFile f = opened(file);
        f.resized = true;
        f.channel.truncate(size);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        taking(0, to, () -> {
            java.nio.file.Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE);
        });
        forget(to);
        OpenFile moved = open.remove(from);
        if (moved != null) {
            open.put(to, moved);
        }
    }

    @Override
    public void delete(String file) throws IOException {
        forget(file);
        java.nio.file.Files.delete(path(file));
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        if (!java.nio.file.Files.isDirectory(path(directory))) {
            taking(0, directory, () -> {
                java.nio.file.Files.createDirectory(path(directory), OwnerOnly.DIRECTORY);
            });
        }
    }

    @Override
    public void fsyncDirectory(String directory) throws IOException {
        Path path = path(directory);
        try (FileChannel channel = opening(() -> FileChannel.open(path, READ))) {
            taking(0, directory, () -> channel.force(true));
        }
    }

    @Override
    public long freeBytes() throws IOException {
        return store.getUsableSpace();
    }

    /** {@inheritDoc} Copy-on-write and network file systems look for room at every write. */
    @Override
    public boolean reservesRoom() {
        String type = store.type();
        return !UNRESERVED.contains(type) && !type.startsWith("nfs") && !type.startsWith("fuse");
    }

    /** Its fsyncs are told to nobody. */
    @Override
    public Files forAnotherThread() {
        return new DiskFiles(root, store, readOnly, true, null, nanos -> {});
    }

    @Override
    public void close() throws IOException {
        for (String file : List.copyOf(open.keySet())) {
            forget(file);
        }
        if (lock != null) {
            lock.close();
        }
        if (!guest) {
            HELD.remove(root);
        }
    }

    private Path path(String name) {
        return root.resolve(name);
    }

    private OpenFile opened(String file) throws IOException {
        OpenFile f = open.get(file);
        if (f != null) {
            return f;
        }
        return readOnly ? keep(file, READ) : keep(file, READ, WRITE);
    }

    private OpenFile keep(String file, OpenOption... options) throws IOException {
        if (open.size() >= MAX_OPEN) {
            closeOne();
        }
        Path path = path(file);
        OpenFile f = new OpenFile(
                opening(() -> FileChannel.open(path, Set.of(options), OwnerOnly.FILE)));
        open.put(file, f);
        return f;
    }

    private interface Opening<T> {
        T open() throws IOException;
    }

    /**
     * Does what needs a descriptor. When the system refuses, perhaps because the process has none
     * left, the files that are open here are closed one by one until it works.
     */
    private <T> T opening(Opening<T> opening) throws IOException {
        while (true) {
            try {
                return opening.open();
            } catch (NoSuchFileException | AccessDeniedException e) {
                throw e;
            } catch (FileSystemException e) {
                if (!closeOne()) {
                    throw e;
                }
            }
        }
    }

    /** Closes the least recently used file without writes that are not fsynced; false: none. */
    private boolean closeOne() throws IOException {
        for (Iterator<OpenFile> i = open.values().iterator(); i.hasNext(); ) {
            OpenFile f = i.next();
            if (!f.written) {
                i.remove();
                f.channel.close();
                return true;
            }
        }
        return false;
    }

    private void forget(String file) throws IOException {
        OpenFile f = open.remove(file);
        if (f != null) {
            f.channel.close();
        }
    }
}
