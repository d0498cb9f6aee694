package io.raftd.sim;

import io.raftd.sim.CrashPoints.Kind;
import io.raftd.sim.CrashPoints.Point;
import io.raftd.storage.file.DataFiles;
import java.io.IOException;
import java.io.Serial;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory data directory for the simulator. It tracks which changes have been fsynced. A power
 * loss can discard unsynced changes in any way that the contract of {@link DataFiles} allows. This
 * class can also inject crashes, I/O errors and a full disk.
 */
public final class SimFiles implements DataFiles {
    /** The free space of a healthy disk in bytes, which is more than any run needs. */
    public static final long AMPLE_SPACE = 1L << 40;

    private static final int SECTOR = 512;

    /** Thrown to simulate a process crash during a file operation. */
    static final class Killed extends Error {
        @Serial
        private static final long serialVersionUID = 1L;
    }

    /** The file operations at which an error or a crash can be injected. */
    enum Operation {
        READ,
        CREATE,
        WRITE,
        FSYNC,
        TRUNCATE,
        RENAME,
        DELETE,
        CREATE_DIRECTORY,
        FSYNC_DIRECTORY
    }

    private static final Set<Operation> FSYNCS =
            EnumSet.of(Operation.FSYNC, Operation.FSYNC_DIRECTORY);

    /** Selects which of the changes since the last fsync survive a power loss. */
    private enum Surviving {
        NONE,
        ALL,
        /**
         * The changes survive up to a random point. The last surviving write may be torn at any
         * byte.
         */
        FIRST,
        /** Random sectors of any change survive, and some sectors are torn. */
        ANY
    }

    /** A write at offset {@code at}, or a truncation to that size if {@code data} is null. */
    private record ContentChange(int at, byte @Nullable [] data) {}

    private static final class Content {
        private byte[] bytes = new byte[0];
        private int size;
        private byte[] durable = new byte[0];
        private int durableSize;
        private boolean cutByAnother;
        private final List<ContentChange> changes = new ArrayList<>();

        void change(ContentChange c) {
            changes.add(c);
            if (c.data == null) {
                cut(c.at);
            } else {
                put(c.at, c.data, 0, c.data.length);
            }
        }

        private void put(int at, byte[] data, int from, int length) {
            if (at + length > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(at + length, bytes.length * 2));
            }
            System.arraycopy(data, from, bytes, at, length);
            size = Math.max(size, at + length);
        }

        private void cut(int to) {
            if (to < size) {
                Arrays.fill(bytes, to, size, (byte) 0);
                size = to;
            }
        }

        void fsync() {
            for (ContentChange c : changes) {
                int from = Math.min(c.at, durableSize);
                if (c.data == null) {
                    Arrays.fill(durable, from, durableSize, (byte) 0);
                    durableSize = from;
                } else {
                    grow(c.at + c.data.length);
                    System.arraycopy(c.data, 0, durable, c.at, c.data.length);
                }
            }
            grow(size);
            changes.clear();
        }

        private void grow(int to) {
            if (to > durable.length) {
                durable = Arrays.copyOf(durable, Math.max(to, bytes.length));
            }
            durableSize = Math.max(durableSize, to);
        }

        /**
         * Models a failed fsync on Linux. The written pages stay readable but are marked clean, so
         * no later fsync writes them. Some of them may have reached the disk already.
         */
        void failFsync(SeededRandom random) {
            changes.removeIf(c -> c.data != null && random.withProbability(0.5));
        }

        void losePower(SeededRandom random, Surviving surviving) {
            byte[] later = Arrays.copyOf(bytes, size);
            bytes = Arrays.copyOf(durable, durableSize);
            size = durableSize;
            int count = surviving == Surviving.FIRST
                    ? random.below(changes.size() + 1)
                    : changes.size();
            for (int i = 0; i < count && surviving != Surviving.NONE; i++) {
                keep(changes.get(i), random, surviving, i == count - 1);
            }
            if (surviving == Surviving.ANY && later.length > size && random.withProbability(0.5)) {
                put(later.length - 1, new byte[1], 0, 1);
            }
            durable = Arrays.copyOf(bytes, bytes.length);
            durableSize = size;
            changes.clear();
        }

        private void keep(ContentChange c, SeededRandom random, Surviving surviving, boolean last) {
            if (c.data == null) {
                if (surviving != Surviving.ANY || random.withProbability(0.5)) {
                    cut(c.at);
                }
            } else if (surviving == Surviving.ANY) {
                keepSectors(c.at, c.data, random);
            } else {
                boolean torn = surviving == Surviving.FIRST && last;
                int kept = torn ? random.below(c.data.length + 1) : c.data.length;
                put(c.at, c.data, 0, kept);
            }
        }

        private void keepSectors(int at, byte[] data, SeededRandom random) {
            for (int from = 0; from < data.length; ) {
                int length = Math.min(SECTOR - (at + from) % SECTOR, data.length - from);
                if (random.withProbability(0.5)) {
                    put(
                            at + from,
                            data,
                            from,
                            random.withProbability(0.1) ? random.below(length) : length);
                }
                from += length;
            }
        }
    }

    /**
     * A change to a directory entry. It creates a file if {@code content} is set, renames a file if
     * {@code from} is set, and otherwise deletes a file. A move to another directory has both.
     */
    private record DirectoryChange(
            String name,
            @Nullable Content content,
            @Nullable String from) {
        void apply(SortedMap<String, Content> names) {
            Content named = content;
            if (from != null) {
                Content old = names.remove(from);
                named = content == null ? old : content;
                if (named == null) {
                    return;
                }
            }
            if (named == null) {
                names.remove(name);
            } else {
                names.put(name, named);
            }
        }
    }

    private final SeededRandom random;
    private final CrashPoints points;
    private SortedMap<String, Content> names = new TreeMap<>();
    private final SortedMap<String, Content> durableNames = new TreeMap<>();
    private final List<DirectoryChange> directoryChanges = new ArrayList<>();
    private final SortedSet<String> directories = new TreeSet<>();
    private final Set<String> durableDirectories = new HashSet<>();
    private long operations;
    private long killAt = Long.MAX_VALUE;
    private @Nullable Point killAtNext;
    private boolean forgetsFsyncs;
    private Set<Operation> failing = Set.of();
    private Runnable onEffect = () -> {};
    private Runnable full = () -> {};
    private boolean failed;
    private long free = AMPLE_SPACE;
    private long writtenBytes;

    /** Creates an empty directory that reports its operations and crashes to {@code points}. */
    SimFiles(SeededRandom random, CrashPoints points) {
        this.random = random;
        this.points = points;
    }

    /** Returns the number of modifying operations so far. */
    long operations() {
        return operations;
    }

    /**
     * Allows {@code more} further modifying operations. The operation after those throws
     * {@link Killed}.
     */
    public void killAfter(long more) {
        killAt = operations + more;
    }

    /** Throws {@link Killed} from the next operation that matches the point. */
    void killAtNext(Point point) {
        killAtNext = point;
    }

    void cancelCrash() {
        killAt = Long.MAX_VALUE;
        killAtNext = null;
    }

    /**
     * Sets whether fsync reports success without doing anything. Raft does not tolerate such a
     * disk.
     */
    void forgetFsyncs(boolean forgets) {
        forgetsFsyncs = forgets;
    }

    /** Sets whether every fsync fails. */
    void failFsyncs(boolean fails) {
        fail(fails ? FSYNCS : Set.of(), () -> {});
    }

    /** Makes the given operations fail from now on. Each failure runs {@code callback}. */
    void fail(Set<Operation> operations, Runnable callback) {
        failing = operations;
        onEffect = callback;
    }

    /** Returns whether free space is limited, so that any write may fail. */
    public boolean isFull() {
        return free < AMPLE_SPACE / 2;
    }

    boolean isFailing() {
        return !failing.isEmpty();
    }

    /** Returns whether an operation has failed since the last call. */
    boolean takeFailed() {
        boolean was = failed;
        failed = false;
        return was;
    }

    /** Sets the number of bytes by which the files can still grow. */
    public void setFree(long bytes) {
        setFree(bytes, () -> {});
    }

    /** Sets the free space. Runs {@code callback} whenever a write does not fit. */
    public void setFree(long bytes, Runnable callback) {
        free = bytes;
        full = callback;
    }

    /** Returns a copy of all files, including changes that are not yet fsynced. */
    public SortedMap<String, byte[]> image() {
        SortedMap<String, byte[]> image = new TreeMap<>();
        names.forEach((name, c) -> image.put(name, Arrays.copyOf(c.bytes, c.size)));
        return image;
    }

    /** Durably replaces all files. */
    public void replace(SortedMap<String, byte[]> image) {
        directoryChanges.clear();
        names.clear();
        image.forEach((name, bytes) -> {
            Content content = new Content();
            content.change(new ContentChange(0, bytes.clone()));
            content.fsync();
            names.put(name, content);
        });
        durableNames.clear();
        durableNames.putAll(names);
    }

    /** Durably deletes a file, as another program would. */
    public void vanish(String file) {
        names.remove(file);
        durableNames.remove(file);
    }

    /**
     * Durably cuts a file to a share of the bytes before its last zeros, as another program would.
     */
    void cut(String file, double share) {
        Content content = Objects.requireNonNull(names.get(file));
        int used = content.size;
        while (used > 0 && content.bytes[used - 1] == 0) {
            used--;
        }
        content.change(new ContentChange((int) (used * share), null));
        content.cutByAnother = true;
        content.fsync();
    }

    /** Discards none, some or all of the changes that were not fsynced. */
    public void losePower() {
        Surviving surviving = random.pick(List.of(Surviving.values()));
        for (DirectoryChange r : directoryChanges) {
            if (surviving == Surviving.ALL
                    || surviving != Surviving.NONE && random.withProbability(0.5)) {
                r.apply(durableNames);
            }
        }
        directoryChanges.clear();
        directories.removeIf(directory -> !durableDirectories.contains(directory)
                && (surviving == Surviving.NONE
                        || surviving != Surviving.ALL && random.withProbability(0.5)));
        durableDirectories.addAll(directories);
        durableNames
                .keySet()
                .removeIf(name ->
                        !directory(name).isEmpty() && !directories.contains(directory(name)));
        names = new TreeMap<>(durableNames);
        Set<Content> all = new HashSet<>();
        for (Content content : names.values()) {
            if (all.add(content)) {
                content.losePower(random, surviving);
            }
        }
    }

    /** Removes everything, as if the node had a new disk. */
    void wipe() {
        names.clear();
        durableNames.clear();
        directoryChanges.clear();
        directories.clear();
        durableDirectories.clear();
    }

    private boolean dies(Operation operation, String file) {
        boolean dies = operations++ == killAt
                || killAtNext != null
                        && operation == killAtNext.operation()
                        && Kind.of(file) == killAtNext.kind();
        points.count(operation, file, dies);
        return dies;
    }

    /** Injects a crash or an I/O error before the operation, if one is due. */
    private void attempt(Operation operation, String file) throws IOException {
        if (operation != Operation.READ && dies(operation, file)) {
            throw new Killed();
        }
        failIfToldTo(operation, file);
    }

    private void failIfToldTo(Operation operation, String file) throws IOException {
        if (failing.contains(operation)) {
            failed = true;
            onEffect.run();
            throw new IOException(file + ": Input/output error");
        }
    }

    private Content content(String file) throws NoSuchFileException {
        Content content = names.get(file);
        if (content == null) {
            throw new NoSuchFileException(file);
        }
        return content;
    }

    private static String directory(String file) {
        return file.substring(0, Math.max(0, file.lastIndexOf('/')));
    }

    private void name(DirectoryChange change) {
        change.apply(names);
        directoryChanges.add(change);
    }

    @Override
    public List<String> list(String directory) {
        List<String> found = new ArrayList<>();
        for (String name : (directory.isEmpty()
                        ? names
                        : names.subMap(directory + "/", directory + "0"))
                .keySet()) {
            if (directory(name).equals(directory) && !name.startsWith(".")) {
                found.add(name.substring(name.lastIndexOf('/') + 1));
            }
        }
        if (directory.isEmpty()) {
            found.addAll(directories);
        }
        found.sort(null);
        return found;
    }

    @Override
    public long size(String file) throws IOException {
        return content(file).size;
    }

    @Override
    public int read(String file, long position, ByteBuffer into) throws IOException {
        attempt(Operation.READ, file);
        Content content = content(file);
        int length = (int) Math.min(into.remaining(), Math.max(0, content.size - position));
        if (length > 0) {
            into.put(content.bytes, (int) position, length);
        }
        return length;
    }

    @Override
    public void create(String file) throws IOException {
        attempt(Operation.CREATE, file);
        Content existing = names.get(file);
        if (existing != null) {
            existing.change(new ContentChange(0, null));
        } else {
            name(new DirectoryChange(file, new Content(), null));
        }
    }

    @Override
    public void write(String file, long position, ByteBuffer from) throws IOException {
        Content content = content(file);
        byte[] data = new byte[from.remaining()];
        from.get(data);
        boolean dies = dies(Operation.WRITE, file);
        if (dies || failing.contains(Operation.WRITE)) {
            content.change(new ContentChange(
                    (int) position, Arrays.copyOf(data, random.below(data.length + 1))));
        }
        if (dies) {
            throw new Killed();
        }
        failIfToldTo(Operation.WRITE, file);
        long more = Math.max(0, position + data.length - content.size);
        if (more > free) {
            failed = true;
            full.run();
            throw new NoSpaceException(file, new IOException("No space left on device"));
        }
        free -= more;
        writtenBytes += data.length;
        content.change(new ContentChange((int) position, data));
    }

    long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public void fsync(String file) throws IOException {
        Content content = content(file);
        try {
            attempt(Operation.FSYNC, file);
        } catch (IOException e) {
            content.failFsync(random);
            throw e;
        }
        if (!forgetsFsyncs) {
            content.fsync();
        }
    }

    @Override
    public void truncate(String file, long size) throws IOException {
        attempt(Operation.TRUNCATE, file);
        Content content = content(file);
        if (size > content.size && content.cutByAnother) {
            // The caller cannot know, and a real file stays as it is.
            return;
        }
        if (size > content.size) {
            throw new IllegalArgumentException(
                    "cannot truncate " + file + " from size " + content.size + " to " + size);
        }
        free += content.size - size;
        content.change(new ContentChange((int) size, null));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        attempt(Operation.RENAME, to);
        Content moved = content(from);
        name(new DirectoryChange(to, directory(from).equals(directory(to)) ? null : moved, from));
    }

    @Override
    public void delete(String file) throws IOException {
        attempt(Operation.DELETE, file);
        free += content(file).size;
        name(new DirectoryChange(file, null, null));
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        attempt(Operation.CREATE_DIRECTORY, directory);
        directories.add(directory);
    }

    @Override
    public void fsyncDirectory(String directory) throws IOException {
        attempt(Operation.FSYNC_DIRECTORY, directory);
        if (!forgetsFsyncs) {
            if (directory.isEmpty()) {
                durableDirectories.addAll(directories);
            }
            List<DirectoryChange> pending = List.copyOf(directoryChanges);
            directoryChanges.clear();
            pending.forEach(change -> settle(change, directory));
        }
    }

    /** Makes as much of a change durable as an fsync of the directory does, and keeps the rest. */
    private void settle(DirectoryChange change, String directory) {
        if (directory(change.name).equals(directory)) {
            change.apply(durableNames);
            directoryChanges.removeIf(earlier -> earlier.name.equals(change.from));
        } else if (change.from != null && directory(change.from).equals(directory)) {
            durableNames.remove(change.from);
            directoryChanges.add(new DirectoryChange(change.name, change.content, null));
        } else {
            directoryChanges.add(change);
        }
    }

    @Override
    public long freeBytes() {
        return free;
    }

    /** Does nothing, because the files outlive the process. */
    @Override
    public void close() {}

    /** Returns a hash of the files' names and contents, and of the number of operations. */
    long fingerprint() {
        long hash = operations;
        for (Map.Entry<String, Content> file : names.entrySet()) {
            Content content = file.getValue();
            hash = SeededRandom.mix(hash ^ file.getKey().hashCode())
                    + ByteBuffer.wrap(content.bytes, 0, content.size).hashCode();
        }
        return hash;
    }
}
