package io.raftd.storage;

import io.raftd.storage.file.DataFiles;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * An in-memory {@link DataFiles} for crash tests. It tracks the changes that have not been fsynced.
 * {@link #killed} and {@link #powerLost} each simulate a crash. They return a copy that holds what
 * a restarted process would find.
 */
public final class CrashableFiles implements DataFiles {
    static final int SECTOR = 512;

    /** Marks a name as deleted. */
    private static final Content GONE = new Content();

    /**
     * The files that a running process sees, by name. {@link #durableNames} is the same map as of
     * the last fsync of each directory.
     */
    private final Map<String, Content> visible = new TreeMap<>();

    private final Map<String, Content> durableNames = new TreeMap<>();
    private final List<String> directories = new ArrayList<>(List.of(""));

    /** The changes that have not been fsynced, in order. */
    private final List<FileChange> changes = new ArrayList<>();

    private long capacity = Long.MAX_VALUE;
    private boolean reserves = true;
    private int operations;
    private long reads;
    private Watch watch = (operation, file) -> {};

    /**
     * A callback for each modifying operation. It runs when the change is visible but not yet
     * durable.
     */
    public interface Watch {
        void on(String operation, String file) throws IOException;
    }

    /** Thrown by a {@link Watch} to simulate the death of the process. */
    public static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class Content {
        byte[] now = new byte[0];
        byte[] durable = new byte[0];
    }

    /** A change that a power loss may undo. */
    private sealed interface FileChange {}

    private record Written(Content file, int position, byte[] bytes) implements FileChange {}

    private record Resized(Content file, int size) implements FileChange {}

    /** An atomic directory change that maps each name to its new content, or to {@link #GONE}. */
    private record NameChange(Map<String, Content> to) implements FileChange {
        String directory() {
            return CrashableFiles.directory(to.keySet().iterator().next());
        }
    }

    private record MadeDirectory(String directory) implements FileChange {}

    /** Decides which unsynced changes survive a power loss. */
    private interface SurvivalPolicy {
        boolean survives();

        /**
         * Given a write of {@code bytes} bytes within one sector, returns how many bytes survive.
         */
        default int survive(int bytes) {
            return survives() ? bytes : 0;
        }
    }

    /** Sets the callback for all later modifying operations. */
    public void watch(Watch newWatch) {
        watch = newWatch;
    }

    /**
     * Makes the n-th modifying operation from now throw {@link Crash}. The next operation is number
     * 1.
     */
    public void crashAt(int n) {
        int last = operations + n;
        watch = (operation, file) -> {
            if (operations >= last) {
                throw new Crash();
            }
        };
    }

    /** Returns the number of modifying operations so far. */
    public int operations() {
        return operations;
    }

    /** Limits the total size of all files. */
    public void limit(long bytes) {
        capacity = bytes;
    }

    /** Makes this a copy-on-write file system, on which preallocation reserves no space. */
    void reserveNothing() {
        reserves = false;
    }

    public long used() {
        return visible.values().stream().mapToLong(c -> c.now.length).sum();
    }

    /**
     * Returns the file's backing array. The file's current contents become durable, and so does any
     * later edit to the array.
     */
    public byte[] bytes(String file) {
        Content content = visible.get(file);
        if (content == null) {
            throw new IllegalArgumentException(file);
        }
        content.durable = content.now;
        return content.now;
    }

    /** Creates or replaces a file durably. */
    public void put(String file, byte[] bytes) {
        Content content = new Content();
        content.now = bytes.clone();
        content.durable = content.now;
        visible.put(file, content);
        durableNames.put(file, content);
    }

    /** Deletes a file durably. */
    public void remove(String file) {
        visible.remove(file);
        durableNames.remove(file);
    }

    /**
     * Returns the files after the process is killed. Unsynced changes remain visible, but are still
     * not durable.
     */
    public CrashableFiles killed() {
        CrashableFiles files = new CrashableFiles();
        Map<Content, Content> copies = new HashMap<>();
        durableNames.forEach(
                (name, content) -> files.durableNames.put(name, twin(copies, content)));
        visible.forEach((name, content) -> files.visible.put(name, twin(copies, content)));
        for (FileChange change : changes) {
            if (change instanceof Written w) {
                files.changes.add(new Written(twin(copies, w.file), w.position, w.bytes));
            } else if (change instanceof Resized r) {
                files.changes.add(new Resized(twin(copies, r.file), r.size));
            } else if (change instanceof NameChange n) {
                Map<String, Content> to = new LinkedHashMap<>();
                n.to.forEach((name, content) ->
                        to.put(name, content == GONE ? GONE : twin(copies, content)));
                files.changes.add(new NameChange(to));
            } else {
                files.changes.add(change);
            }
        }
        files.directories.clear();
        files.directories.addAll(directories);
        return files;
    }

    private static Content twin(Map<Content, Content> copies, Content content) {
        return copies.computeIfAbsent(content, c -> {
            Content twin = new Content();
            twin.now = c.now.clone();
            twin.durable = c.durable.clone();
            return twin;
        });
    }

    /** Returns the files after a power loss that drops every unsynced change. */
    public CrashableFiles powerLost() {
        return crashed(() -> false);
    }

    /**
     * Returns the files after a power loss that drops unsynced changes at random. Each written
     * sector, size change and directory change survives or is lost independently.
     */
    public CrashableFiles powerLost(Random random) {
        return crashed(new SurvivalPolicy() {
            @Override
            public boolean survives() {
                return random.nextBoolean();
            }

            @Override
            public int survive(int bytes) {
                return random.nextInt(8) == 0
                        ? random.nextInt(bytes + 1)
                        : SurvivalPolicy.super.survive(bytes);
            }
        });
    }

    /**
     * Returns the files after a power loss that keeps all directory changes. The unsynced writes
     * survive in order, up to a total of {@code bytes} bytes.
     */
    public CrashableFiles powerLostAfter(int bytes) {
        int[] left = {bytes};
        return crashed(new SurvivalPolicy() {
            @Override
            public boolean survives() {
                return true;
            }

            @Override
            public int survive(int wanted) {
                int n = Math.min(wanted, left[0]);
                left[0] -= n;
                return n;
            }
        });
    }

    /**
     * Works like {@link #powerLostAfter}, but applies the limit separately to each sector of each
     * write.
     */
    public CrashableFiles powerLostEachAfter(int bytes) {
        return crashed(new SurvivalPolicy() {
            @Override
            public boolean survives() {
                return true;
            }

            @Override
            public int survive(int wanted) {
                return Math.min(wanted, bytes);
            }
        });
    }

    /**
     * Simulates a failed fsync. The file's unsynced data stays visible, but no later fsync writes
     * it to the disk.
     */
    public void dropUnsynced(String file) throws IOException {
        dropUnsynced(content(file));
    }

    private void dropUnsynced(Content content) {
        changes.removeIf(c -> (c instanceof Written w && w.file == content)
                || (c instanceof Resized r && r.file == content));
    }

    /** Returns the number of bytes written but not fsynced. */
    public int unsynced() {
        return changes.stream()
                .mapToInt(c -> c instanceof Written w ? w.bytes.length : 0)
                .sum();
    }

    private CrashableFiles crashed(SurvivalPolicy policy) {
        Map<Content, Content> copies = new HashMap<>();
        Map<String, Content> after = new LinkedHashMap<>();
        List<String> lostDirectories = new ArrayList<>();
        durableNames.forEach((name, content) -> after.put(name, copy(copies, content)));
        for (FileChange change : changes) {
            if (change instanceof Written w) {
                write(copy(copies, w.file), w, policy);
            } else if (change instanceof Resized r && policy.survives()) {
                Content file = copy(copies, r.file);
                file.now = Arrays.copyOf(file.now, r.size);
            } else if (change instanceof NameChange n && policy.survives()) {
                n.to.forEach((name, content) -> {
                    after.remove(name);
                    if (content != GONE) {
                        after.put(name, copy(copies, content));
                    }
                });
            } else if (change instanceof MadeDirectory d && !policy.survives()) {
                lostDirectories.add(d.directory);
            }
        }
        CrashableFiles files = new CrashableFiles();
        files.directories.clear();
        files.directories.addAll(directories);
        files.directories.removeAll(lostDirectories);
        after.forEach((name, content) -> {
            if (files.directories.contains(directory(name))) {
                content.durable = content.now;
                files.visible.put(name, content);
                files.durableNames.put(name, content);
            }
        });
        return files;
    }

    private static Content copy(Map<Content, Content> copies, Content content) {
        return copies.computeIfAbsent(content, c -> {
            Content copy = new Content();
            copy.now = c.durable.clone();
            return copy;
        });
    }

    /** Replays a write sector by sector, because each sector survives independently. */
    private static void write(Content file, Written w, SurvivalPolicy policy) {
        for (int from = 0; from < w.bytes.length; ) {
            int at = w.position + from;
            int n = Math.min(w.bytes.length - from, SECTOR - at % SECTOR);
            int kept = policy.survive(n);
            if (kept > 0) {
                file.now = put(file.now, at, Arrays.copyOfRange(w.bytes, from, from + kept));
            }
            from += n;
        }
    }

    /** Copies bytes into a file. An empty write, as on a full disk, does not extend the file. */
    private static byte[] put(byte[] old, int position, byte[] bytes) {
        byte[] b = bytes.length > 0 && position + bytes.length > old.length
                ? Arrays.copyOf(old, position + bytes.length)
                : old;
        System.arraycopy(bytes, 0, b, bytes.length > 0 ? position : 0, bytes.length);
        return b;
    }

    private static String directory(String file) {
        return file.substring(0, Math.max(0, file.lastIndexOf('/')));
    }

    private void changed(String operation, String file) throws IOException {
        operations++;
        watch.on(operation, file);
    }

    private void name(Map<String, Content> to) {
        changes.add(new NameChange(to));
        to.forEach((name, content) -> {
            if (content == GONE) {
                visible.remove(name);
            } else {
                visible.put(name, content);
            }
        });
    }

    private Content content(String file) throws IOException {
        Content content = visible.get(file);
        if (content == null) {
            throw new NoSuchFileException(file);
        }
        return content;
    }

    @Override
    public List<String> list(String directory) {
        List<String> found = new ArrayList<>();
        for (String file : visible.keySet()) {
            if (directory(file).equals(directory)) {
                found.add(file.substring(file.lastIndexOf('/') + 1));
            }
        }
        directories.stream()
                .filter(d -> !d.isEmpty() && directory(d).equals(directory))
                .forEach(found::add);
        return found.stream().sorted().toList();
    }

    @Override
    public long size(String file) throws IOException {
        return content(file).now.length;
    }

    /** Returns how many reads there have been. */
    public long reads() {
        return reads;
    }

    @Override
    public int read(String file, long position, ByteBuffer into) throws IOException {
        reads++;
        byte[] b = content(file).now;
        int n = (int) Math.max(0, Math.min(into.remaining(), b.length - position));
        into.put(b, n == 0 ? 0 : (int) position, n);
        return n;
    }

    @Override
    public void create(String file) throws IOException {
        if (!directories.contains(directory(file))) {
            throw new NoSuchFileException(file);
        }
        name(Map.of(file, new Content()));
        changed("create", file);
    }

    @Override
    public void write(String file, long position, ByteBuffer from) throws IOException {
        Content content = content(file);
        long room = capacity - used() + content.now.length - position;
        boolean fits =
                from.remaining() <= room || position + from.remaining() <= content.now.length;
        byte[] bytes = new byte[fits ? from.remaining() : (int) Math.max(0, room)];
        from.get(bytes);
        int size = content.now.length;
        content.now = put(content.now.clone(), (int) position, bytes);
        if (content.now.length > size) {
            changes.add(new Resized(content, content.now.length));
        }
        changes.add(new Written(content, (int) position, bytes));
        changed("write", file);
        if (!fits) {
            throw new NoSpaceException(file, new IOException("limited"));
        }
    }

    @Override
    public void fsync(String file) throws IOException {
        Content content = content(file);
        changed("fsync", file);
        for (FileChange c : changes) {
            if (c instanceof Written w && w.file == content) {
                content.durable = put(content.durable.clone(), w.position, w.bytes);
            } else if (c instanceof Resized r && r.file == content) {
                content.durable = Arrays.copyOf(content.durable, r.size);
            }
        }
        dropUnsynced(content);
    }

    @Override
    public void truncate(String file, long size) throws IOException {
        Content content = content(file);
        content.now = Arrays.copyOf(content.now, (int) size);
        changes.add(new Resized(content, (int) size));
        changed("truncate", file);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Map<String, Content> change = new LinkedHashMap<>();
        change.put(from, GONE);
        change.put(to, content(from));
        name(change);
        changed("rename", to);
    }

    @Override
    public void delete(String file) throws IOException {
        content(file);
        name(Map.of(file, GONE));
        changed("delete", file);
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        if (!directories.contains(directory)) {
            directories.add(directory);
            changes.add(new MadeDirectory(directory));
        }
        changed("createDirectory", directory);
    }

    @Override
    public void fsyncDirectory(String directory) throws IOException {
        if (!directories.contains(directory)) {
            throw new NoSuchFileException(directory);
        }
        changed("fsyncDirectory", directory);
        durableNames.keySet().removeIf(name -> directory(name).equals(directory));
        visible.forEach((name, content) -> {
            if (directory(name).equals(directory)) {
                durableNames.put(name, content);
            }
        });
        changes.removeIf(c -> (c instanceof NameChange n && n.directory().equals(directory))
                || (c instanceof MadeDirectory d && directory(d.directory).equals(directory)));
    }

    @Override
    public long freeBytes() {
        return capacity - used();
    }

    @Override
    public boolean reservesRoom() {
        return reserves;
    }

    @Override
    public void close() {}
}
