package io.raftd.storage.file;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.raftd.files.FileProblem;
import io.raftd.files.FileSystemRisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link DataFiles} on a real directory, which stays locked until this object is closed.
 * Files are not memory-mapped. Never interrupt a thread that uses this class, because an interrupt
 * closes the file channel.
 */
public final class DiskFiles implements DataFiles {
    public static final String LOCK = DirectoryLock.FILE;

    /**
     * The maximum number of files kept open. A log can have any number of files, and client
     * connections need file descriptors too.
     */
    private static final int MAX_OPEN = 16;

    /**
     * The directories that this process has opened. A file lock belongs to the whole process, so
     * the lock cannot stop this process from opening a directory twice. Worse, closing a second
     * channel to the lock file would release the lock.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final Volumes volumes;
    private final boolean readOnly;

    /** True if this instance uses the directory without holding its lock. */
    private final boolean unlocked;

    private final @Nullable DirectoryLock lock;
    private volatile boolean noted;
    private final LongConsumer fsynced;
    private AtomicLong bytesRead = new AtomicLong();
    private LongConsumer onRead = _ -> {};
    private AtomicBoolean fenced = new AtomicBoolean();
    private HiddenQuota quota;
    private AtomicLong fsyncDelayMs = new AtomicLong();

    /** The open files by name, least recently used first. */
    private final Map<String, OpenFile> open = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * An open file. It stays open until its writes are fsynced, so that no write-back error is
     * missed.
     */
    private static final class OpenFile {
        final FileChannel channel;
        boolean written;
        boolean resized;

        /**
         * A lower bound of the file's size, cached to avoid stat calls. After each stat call, Linux
         * makes the next write update the file's modification time, which slows down the next
         * fsync.
         */
        long knownSize;

        OpenFile(FileChannel channel) {
            this.channel = channel;
        }
    }

    private DiskFiles(
            Path root,
            Volumes volumes,
            boolean readOnly,
            boolean unlocked,
            @Nullable DirectoryLock lock,
            LongConsumer fsynced) {
        this.root = root;
        this.volumes = volumes;
        this.readOnly = readOnly;
        this.unlocked = unlocked;
        this.lock = lock;
        this.fsynced = fsynced;
        quota = new HiddenQuota(root, System::nanoTime);
    }

    /**
     * Opens and locks a directory, creating it durably if it is missing.
     *
     * @param fsynced receives the duration of each file fsync in nanoseconds
     * @throws io.raftd.node.port.StorageFailure if the directory is in use
     * @throws IOException if the directory cannot be created or written
     */
    public static DiskFiles open(Path directory, LongConsumer fsynced) throws IOException {
        createDirectories(directory.toAbsolutePath(), OwnerOnly.DIRECTORY);
        return open(directory, Use.TOOL, fsynced);
    }

    /** Works like {@link #open}, for the process that will run the node. */
    public static DiskFiles openForNode(Path directory, LongConsumer fsynced) throws IOException {
        createDirectories(directory.toAbsolutePath(), OwnerOnly.DIRECTORY);
        return open(directory, Use.NODE, fsynced);
    }

    private enum Use {
        READER,
        TOOL,
        NODE
    }

    /** Opens the existing directory of a stopped node read-only. Creates and changes nothing. */
    public static DiskFiles openToRead(Path directory) throws IOException {
        return open(directory, Use.READER, _ -> {});
    }

    /**
     * Opens an existing directory read-only and without a lock, so a running node may change it
     * meanwhile. Creates and changes nothing.
     */
    public static DiskFiles openUnlocked(Path directory) throws IOException {
        Path root = directory.toRealPath();
        return new DiskFiles(root, new Volumes(root), true, true, null, _ -> {});
    }

    private static DiskFiles open(Path directory, Use use, LongConsumer fsynced)
            throws IOException {
        Path root = directory.toRealPath();
        if (!HELD.add(root)) {
            throw DirectoryLock.inUse(root, "this process");
        }
        try {
            Volumes volumes = new Volumes(root);
            boolean readOnly = use == Use.READER;
            DirectoryLock lock = readOnly
                    ? DirectoryLock.shared(root)
                    : DirectoryLock.exclusive(root, use == Use.NODE);
            return new DiskFiles(root, volumes, readOnly, false, lock, fsynced);
        } catch (IOException | RuntimeException e) {
            HELD.remove(root);
            throw e;
        }
    }

    /**
     * Leaves a note for the processes that find the directory locked. The lock then lasts until
     * this process ends, so that a successor finds its other files and its ports free too. The
     * first note is durable. Any thread may call this.
     */
    public void note(String lines) throws IOException {
        boolean first = !noted;
        noted = true;
        Objects.requireNonNull(lock).note(lines);
        if (first) {
            lock.fsyncNote();
        }
    }

    /** See {@link DirectoryLock#SAFE_STOP_BYTE}. Any thread may call this. */
    public boolean isSafeStopWanted() throws IOException {
        return Objects.requireNonNull(lock).isSafeStopWanted();
    }

    /** Returns the real path at which the directory was opened. */
    public Path root() {
        return root;
    }

    /** Creates a directory and its missing parents durably. */
    private static void createDirectories(Path directory, FileAttribute<?>... permissions)
            throws IOException {
        Path parent = directory.getParent();
        if (!java.nio.file.Files.isDirectory(directory) && parent != null) {
            createDirectories(parent);
            // Unlike createDirectory, this lets another process be faster.
            java.nio.file.Files.createDirectories(directory, permissions);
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
    public @Nullable Stat stat(String name) throws IOException {
        try {
            BasicFileAttributes found =
                    java.nio.file.Files.readAttributes(path(name), BasicFileAttributes.class);
            return new Stat(Objects.requireNonNullElse(found.fileKey(), ""), found.size());
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    @Override
    public boolean hasWhereverItIs(String file) {
        return lock != null && lock.directoryHas(file);
    }

    @Override
    public void checkWritable(String directory) throws IOException {
        root.getFileSystem().provider().checkAccess(path(directory), AccessMode.WRITE);
    }

    @Override
    public void needsMoreSpace() {
        quota.needsMore();
    }

    @Override
    public void fence(boolean on) {
        fenced.set(on);
    }

    private void checkFence() throws IOException {
        if (fenced.get()) {
            throw new IOException("the node has lost its data directory");
        }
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
        bytesRead.addAndGet(done);
        onRead.accept(done);
        return done;
    }

    /** Returns the number of bytes that all threads have read. Any thread may call this. */
    public long bytesRead() {
        return bytesRead.get();
    }

    /** Passes the size of each later read of this instance to the listener. */
    public void onRead(LongConsumer listener) {
        onRead = listener;
    }

    @Override
    public void create(String file) throws IOException {
        release(file);
        taking(1, file, () -> {
            keep(file, CREATE, READ, WRITE, TRUNCATE_EXISTING).resized = true;
        });
    }

    @Override
    public void write(String file, long position, ByteBuffer from) throws IOException {
        OpenFile f = opened(file);
        f.written = true;
        long end = position + from.remaining();
        if (end > f.knownSize) {
            f.knownSize = f.channel.size();
            f.resized |= end > f.knownSize;
            quota.taken(Math.max(0, end - f.knownSize));
        }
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
     * Runs an action that may allocate {@code bytes} on disk. Throws NoSpaceException if the disk
     * is full. Writes are not the only actions that need space: a new directory entry may need
     * some, and some file systems delay allocation until the fsync.
     */
    private void taking(int bytes, String file, Action action) throws IOException {
        checkFence();
        try {
            action.run();
        } catch (IOException e) {
            throw isFull(e, file, bytes) ? new NoSpaceException(file, e) : e;
        }
    }

    private boolean isFull(IOException failure, String file, int bytes) {
        boolean refused = FileProblem.isDiskFull(failure);
        try {
            String folder = DirectoryLayout.folderOf(file);
            long free = volumes.of(folder).store().getUsableSpace();
            if (refused && sharesSpace(folder, "")) {
                quota.refused(free - bytes);
            }
            return refused || free < bytes;
        } catch (IOException unmeasured) {
            // This must not replace the failure of a write, which is final.
            failure.addSuppressed(unmeasured);
            return refused;
        }
    }

    /**
     * Simulates a slow disk by adding a delay to each later fsync of a file. Any thread may change
     * the delay. It does not affect the instances for other threads.
     */
    public void delayFsyncs(AtomicLong delayMs) {
        fsyncDelayMs = delayMs;
    }

    @Override
    public void fsync(String file) throws IOException {
        OpenFile f = opened(file);
        long start = System.nanoTime();
        taking(0, file, () -> f.channel.force(f.resized));
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(fsyncDelayMs.get());
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        fsynced.accept(System.nanoTime() - start);
        f.written = false;
        f.resized = false;
    }

    @Override
    public void truncate(String file, long size) throws IOException {
        checkFence();
        OpenFile f = opened(file);
        f.resized = true;
        f.knownSize = 0;
        f.channel.truncate(size);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        taking(0, to, () -> {
            java.nio.file.Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE);
        });
        release(to);
        if (!Objects.equals(path(from).getParent(), path(to).getParent())) {
            // Another thread will delete the file, which frees no space while it is open here.
            release(from);
        }
        OpenFile moved = open.remove(from);
        if (moved != null) {
            open.put(to, moved);
        }
    }

    @Override
    public boolean isMountedApart(String folder, String other) throws IOException {
        return !storeOf(path(folder)).equals(storeOf(path(other)));
    }

    private FileStore storeOf(Path folder) throws IOException {
        return java.nio.file.Files.exists(folder)
                ? java.nio.file.Files.getFileStore(folder)
                : volumes.root().store();
    }

    @Override
    public void delete(String file) throws IOException {
        checkFence();
        release(file);
        java.nio.file.Files.delete(path(file));
        quota.freed();
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        if (!java.nio.file.Files.isDirectory(path(directory))) {
            taking(0, directory, () -> {
                try {
                    java.nio.file.Files.createDirectory(path(directory), OwnerOnly.DIRECTORY);
                } catch (FileAlreadyExistsException exists) {
                    // Another thread may have been faster.
                    if (!java.nio.file.Files.isDirectory(path(directory))) {
                        throw exists;
                    }
                }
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
        return Math.min(volumes.root().store().getUsableSpace(), quota.freeBytes());
    }

    @Override
    public long freeBytes(String folder) throws IOException {
        try {
            return sharesSpace(folder, "")
                    ? freeBytes()
                    : volumes.of(folder).store().getUsableSpace();
        } catch (NoSuchFileException | AccessDeniedException gone) {
            return freeBytes();
        }
    }

    @Override
    public long totalBytes(String folder) throws IOException {
        try {
            FileStore store = volumes.of(folder).store();
            long keptForRoot = store.getUnallocatedSpace() - store.getUsableSpace();
            return store.getTotalSpace() - Math.max(0, keptForRoot);
        } catch (NoSuchFileException | AccessDeniedException gone) {
            return DataFiles.super.totalBytes(folder);
        }
    }

    @Override
    public boolean sharesSpace(String folder, String other) {
        return volumes.of(folder).id().equals(volumes.of(other).id());
    }

    @Override
    public boolean reservesSpace() {
        return FileSystemRisk.overwritesInPlace(
                volumes.of(DirectoryLayout.LOG).store().type());
    }

    /** The returned instance does not report the duration of its fsyncs. */
    @Override
    public DataFiles forAnotherThread() {
        DiskFiles other = new DiskFiles(root, volumes, readOnly, true, null, _ -> {});
        other.bytesRead = bytesRead;
        other.fenced = fenced;
        other.quota = quota;
        return other;
    }

    @Override
    public void close() throws IOException {
        for (String file : List.copyOf(open.keySet())) {
            release(file);
        }
        if (lock != null && !noted) {
            lock.close();
        }
        if (!unlocked) {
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
     * Runs an operation that needs a file descriptor. A failure may mean that the process has no
     * descriptors left. After each failure, this method therefore closes one of this instance's
     * open files and retries.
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

    /**
     * Closes the least recently used file whose writes are all fsynced. Returns false if there is
     * no such file.
     */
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

    @Override
    public void release(String file) throws IOException {
        OpenFile f = open.remove(file);
        if (f != null) {
            f.channel.close();
        }
    }
}
