package io.raftd.sim.files;

import io.raftd.sim.SeededRandom;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An in-memory data directory that tracks which changes have been fsynced. {@link #faults} injects
 * crashes and I/O errors, and {@link #space} fills the disk.
 *
 * <p>{@link #losePower} discards unsynced changes in place. {@link #killed} and {@link #powerLost}
 * return a copy without faults instead, so that a test can try many outcomes of one crash.
 */
public final class CrashableFiles implements DataFiles {
    public static final int SECTOR = 512;

    private final FileNames names = new FileNames();
    private final FreeSpace space = new FreeSpace(this::used);
    private final FileFaults faults;
    private final SeededRandom random;
    private final Set<String> otherDisks = new HashSet<>();
    private final Map<String, Long> otherSpace = new TreeMap<>();
    private long reads;
    private long writtenBytes;

    public CrashableFiles() {
        this(new SeededRandom(0), new CrashPoints());
    }

    /** Creates an empty directory that reports its operations and crashes to {@code points}. */
    public CrashableFiles(SeededRandom random, CrashPoints points) {
        this.random = random;
        faults = new FileFaults(points);
    }

    public FileFaults faults() {
        return faults;
    }

    public FreeSpace space() {
        return space;
    }

    /** Returns the number of modifying operations so far. */
    public int operations() {
        return faults.operations();
    }

    public long reads() {
        return reads;
    }

    public long writtenBytes() {
        return writtenBytes;
    }

    /** Returns the total size of all files. */
    public long used() {
        return names.files().values().stream().mapToLong(FileContent::size).sum();
    }

    /** Returns the number of bytes written but not fsynced, except the ballast's zeros. */
    public int unsynced() {
        return names.files().entrySet().stream()
                .filter(file -> !file.getKey().equals(DirectoryLayout.BALLAST))
                .mapToInt(file -> file.getValue().unsyncedBytes())
                .sum();
    }

    /** Returns a hash of the files' names and contents, and of the number of operations. */
    public long fingerprint() {
        long hash = operations();
        for (Map.Entry<String, FileContent> file : names.files().entrySet()) {
            hash = SeededRandom.mix(hash ^ file.getKey().hashCode())
                    + file.getValue().visible().view().hashCode();
        }
        return hash;
    }

    /** Returns a copy of all files, including changes that are not yet fsynced. */
    public SortedMap<String, byte[]> image() {
        SortedMap<String, byte[]> image = new TreeMap<>();
        names.files().forEach((name, file) -> image.put(name, file.visible().toArray()));
        return image;
    }

    /**
     * Returns the file's backing array. The file's current contents become durable, and so does any
     * edit to the array before the file's next change.
     */
    public byte[] bytes(String file) {
        return existing(file).expose();
    }

    /** Durably creates or replaces a file, as another program would. */
    public void put(String file, byte[] bytes) {
        names.putDurably(file, new FileContent(bytes.clone()));
    }

    /** Durably deletes a file, as another program would. */
    public void remove(String file) {
        names.removeDurably(file);
    }

    /** Durably cuts a file to a share of the bytes before its last zeros. */
    public void cut(String file, double share) {
        existing(file).cutByAnother(share);
    }

    /** Flips a bit of a file in place, or makes that byte unreadable. */
    public void rot(String file, int at, boolean unreadable) {
        existing(file).rot(at, unreadable);
    }

    /** Durably replaces all files. */
    public void replace(SortedMap<String, byte[]> image) {
        names.removeFiles();
        image.forEach(this::put);
    }

    /** Puts a folder on a disk of its own, so that no rename leads into it or out of it. */
    public void mount(String folder) {
        otherDisks.add(folder);
    }

    @Override
    public boolean isMountedApart(String folder, String other) {
        return !folder.equals(other) && (otherDisks.contains(folder) || otherDisks.contains(other));
    }

    /** Works like {@link #mount}, and has that disk report this much free space. */
    public void mount(String folder, long freeBytes) {
        mount(folder);
        otherSpace.put(folder, freeBytes);
    }

    @Override
    public boolean sharesSpace(String folder, String other) {
        return folder.equals(other)
                || !otherSpace.containsKey(folder) && !otherSpace.containsKey(other);
    }

    @Override
    public long freeBytes(String folder) {
        return otherSpace.getOrDefault(folder, freeBytes());
    }

    /** Removes everything, as if the node had a new disk. */
    public void wipe() {
        names.removeAll();
    }

    /** Simulates the worst failed fsync: unsynced data stays visible, but no fsync writes it. */
    public void dropUnsynced(String file) {
        existing(file).dropUnsynced();
    }

    private FileContent existing(String file) {
        return Objects.requireNonNull(names.files().get(file), file);
    }

    /** Discards none, some or all of the changes that were not fsynced. */
    public void losePower() {
        names.losePower(new SeededLoss(random));
    }

    /** Returns the files after a kill. Unsynced changes are visible, but still not durable. */
    public CrashableFiles killed() {
        CrashableFiles copy = new CrashableFiles();
        names.copyTo(copy.names);
        copy.otherDisks.addAll(otherDisks);
        return copy;
    }

    /** Returns the files after a power loss that drops every unsynced change. */
    public CrashableFiles powerLost() {
        return after(new PiecewiseLoss(() -> false, written -> 0));
    }

    /**
     * Returns the files after a power loss in which each written sector, size change and directory
     * change survives or is lost independently. Some sectors are torn.
     */
    public CrashableFiles powerLost(Random chance) {
        return after(new PiecewiseLoss(chance::nextBoolean, written -> {
            if (chance.nextInt(8) == 0) {
                return chance.nextInt(written + 1);
            }
            return chance.nextBoolean() ? written : 0;
        }));
    }

    /**
     * Returns the files after a power loss that keeps all names and sizes. The unsynced writes
     * survive file by file and in order, up to a total of {@code bytes} bytes.
     */
    public CrashableFiles powerLostAfter(int bytes) {
        int[] left = {bytes};
        return after(new PiecewiseLoss(() -> true, written -> {
            int kept = Math.min(written, left[0]);
            left[0] -= kept;
            return kept;
        }));
    }

    /** Works like {@link #powerLostAfter}, but applies the limit to each sector of each write. */
    public CrashableFiles powerLostEachAfter(int bytes) {
        return after(new PiecewiseLoss(() -> true, written -> Math.min(written, bytes)));
    }

    private CrashableFiles after(PowerLoss loss) {
        CrashableFiles copy = killed();
        copy.names.losePower(loss);
        return copy;
    }

    @Override
    public List<String> list(String directory) {
        return names.list(directory);
    }

    @Override
    public long size(String file) throws IOException {
        return names.get(file).size();
    }

    @Override
    public int read(String file, long position, ByteBuffer into) throws IOException {
        reads++;
        faults.before(Operation.READ, file);
        FileBytes bytes = names.get(file).visible();
        int length = (int) Math.min(into.remaining(), Math.max(0, bytes.size() - position));
        if (!names.get(file).isReadable(position, length)) {
            throw new IOException("Input/output error");
        }
        if (length > 0) {
            into.put(bytes.view().slice((int) position, length));
        }
        return length;
    }

    @Override
    public void create(String file) throws IOException {
        faults.before(Operation.CREATE, file);
        takeName(file);
        names.create(file);
        faults.visible(Operation.CREATE, file);
    }

    private void takeName(String name) throws IOException {
        if (!space.takeName()) {
            throw noSpace(name);
        }
    }

    private static IOException noSpace(String file) {
        return new NoSpaceException(file, new IOException("No space left on device"));
    }

    @Override
    public void write(String file, long position, ByteBuffer from) throws IOException {
        FileContent content = names.get(file);
        int length = from.remaining();
        try {
            faults.before(Operation.WRITE, file);
        } catch (Crash | IOException interrupted) {
            content.write(position, from, random.below(length + 1));
            throw interrupted;
        }
        long growth = Math.max(0, position + length - content.size());
        if (!space.take(growth)) {
            throw noSpace(file);
        }
        if (!space.takeCopy(Math.max(0, length - growth))) {
            content.write(position, from, random.below(length + 1));
            throw noSpace(file);
        }
        int fitting = space.fitting(length, growth);
        content.write(position, from, fitting);
        writtenBytes += fitting;
        faults.visible(Operation.WRITE, file);
        if (fitting < length) {
            throw noSpace(file);
        }
    }

    @Override
    public void fsync(String file) throws IOException {
        FileContent content = names.get(file);
        try {
            faults.before(Operation.FSYNC, file);
        } catch (IOException e) {
            content.failFsync(random);
            throw e;
        }
        faults.visible(Operation.FSYNC, file);
        if (!faults.forgetsFsyncs()) {
            content.fsync();
        }
    }

    @Override
    public void truncate(String file, long size) throws IOException {
        faults.before(Operation.TRUNCATE, file);
        FileContent content = names.get(file);
        if (size <= content.size()) {
            space.release(content.size() - size);
            content.truncate((int) size);
        } else if (!content.wasCutByAnother()) {
            // After a cut the caller cannot know the size, and a real file stays as it is.
            throw new IllegalArgumentException(
                    "cannot truncate " + file + " from size " + content.size() + " to " + size);
        }
        faults.visible(Operation.TRUNCATE, file);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (isMountedApart(FileNames.parent(from), FileNames.parent(to))) {
            throw new AtomicMoveNotSupportedException(from, to, "Invalid cross-device link");
        }
        faults.before(Operation.RENAME, to);
        takeName(to);
        names.rename(from, to);
        faults.visible(Operation.RENAME, to);
    }

    @Override
    public void delete(String file) throws IOException {
        faults.before(Operation.DELETE, file);
        space.release(size(file));
        names.delete(file);
        faults.visible(Operation.DELETE, file);
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        faults.before(Operation.CREATE_DIRECTORY, directory);
        if (!names.exists(directory)) {
            takeName(directory);
        }
        names.createDirectory(directory);
        faults.visible(Operation.CREATE_DIRECTORY, directory);
    }

    @Override
    public void fsyncDirectory(String directory) throws IOException {
        faults.before(Operation.FSYNC_DIRECTORY, directory);
        if (!names.exists(directory)) {
            throw new NoSuchFileException(directory);
        }
        faults.visible(Operation.FSYNC_DIRECTORY, directory);
        if (!faults.forgetsFsyncs()) {
            names.fsync(directory);
        }
    }

    @Override
    public long freeBytes() {
        return space.bytes();
    }

    @Override
    public boolean reservesSpace() {
        return space.reserves();
    }

    /** Does nothing, because the files outlive the process. */
    @Override
    public void close() {}
}
