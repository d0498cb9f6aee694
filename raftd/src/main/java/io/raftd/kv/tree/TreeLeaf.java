package io.raftd.kv.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A page of a {@link KeyTree}: records in key order, back to back in one array. A record is the
 * length of the key (two bytes), the key and a {@link PackedCell}. Overwriting a key allocates
 * nothing that outlives the write, so the garbage collector has nothing to move.
 *
 * <p>The array grows and shrinks with the records, so a half-empty page wastes no memory. Only the
 * upper half of a split keeps a larger one for a while.
 *
 * <p>Reading a key usually misses the processor's cache. A search therefore compares the
 * <i>heads</i> of the keys, which lie together: the first bytes after the prefix that all share.
 */
final class TreeLeaf extends TreeNode {
    private static final int PAGE_BYTES = 8192;
    private static final int KEY = 2;
    private static final long OFFSET = 0x3ffff;

    /** A page has space for this many of its longest key, since its separator may be as long. */
    private static final int LEAST_KEYS = 32;

    private byte[] bytes = {};

    /**
     * For each record, its head (46 bits) and its offset (18 bits). One more slot holds the offset
     * at which the last record ends.
     */
    private long[] slots = {0};

    /** The length of a prefix that all keys in this page share. */
    private int shared;

    private int longestKey;

    /** The large value of each record that has one. The array exists once it is needed. */
    private @Nullable LargeValue @Nullable [] large;

    /** A value outside the page, and the generation in which it was written. */
    record LargeValue(Value bytes, long generation) {}

    TreeLeaf(long generation) {
        super(generation);
    }

    int count() {
        return (int) size;
    }

    private int offset(int i) {
        return (int) (slots[i] & OFFSET);
    }

    private int used() {
        return offset(count());
    }

    /** Returns the index of the key, or {@code ~insertionPoint} if the key is absent. */
    int search(byte[] key) {
        long head = head(key);
        int low = 0;
        int high = count() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(slots[middle] & ~OFFSET, head);
            if (order == 0) {
                order = compare(middle, key);
            }
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        // Heads mean something only for a key with the prefix. A key that was found has it.
        int side = count() == 0 ? 0 : compareWithPrefix(key);
        return side == 0 ? ~low : side < 0 ? ~0 : ~count();
    }

    /** Returns 0 if the key has the shared prefix, and otherwise on which side of it it lies. */
    private int compareWithPrefix(byte[] key) {
        return Arrays.compareUnsigned(
                key, 0, Math.min(shared, key.length), bytes, KEY, KEY + shared);
    }

    private long head(byte[] key) {
        return ByteWords.at(key, shared) & ~OFFSET;
    }

    /** Recomputes the shared prefix and the heads. */
    private void index() {
        byte[] first = key(0);
        shared = count() == 1 ? first.length : Arrays.mismatch(first, key(count() - 1));
        longestKey = 0;
        for (int i = 0; i < count(); i++) {
            longestKey = Math.max(longestKey, keyLength(i));
            slots[i] = head(key(i)) | offset(i);
        }
    }

    /** Returns the number of keys that are smaller than the given key. */
    int rank(byte[] key) {
        int i = search(key);
        return i < 0 ? ~i : i;
    }

    int compare(int i, byte[] key) {
        int at = offset(i) + KEY;
        return Arrays.compareUnsigned(bytes, at, at + keyLength(i), key, 0, key.length);
    }

    int keyLength(int i) {
        return (bytes[offset(i)] & 0xff) << 8 | bytes[offset(i) + 1] & 0xff;
    }

    byte[] key(int i) {
        int at = offset(i) + KEY;
        return Arrays.copyOfRange(bytes, at, at + keyLength(i));
    }

    PackedCell cell(int i) {
        LargeValue value = largeValue(i);
        return new PackedCell(
                bytes, offset(i) + KEY + keyLength(i), value == null ? null : value.bytes);
    }

    @Nullable
    LargeValue largeValue(int i) {
        return large == null ? null : large[i];
    }

    void insert(int i, byte[] key, Cell cell, long currentGeneration) {
        boolean hasPrefix = count() > 0 && compareWithPrefix(key) == 0;
        reserveSlots(count() + 1);
        System.arraycopy(slots, i, slots, i + 1, count() + 1 - i);
        if (large != null) {
            System.arraycopy(large, i, large, i + 1, count() - i);
        }
        longestKey = Math.max(longestKey, key.length);
        size++;
        slots[i] = head(key) | offset(i);
        write(i, key, cell, currentGeneration);
        if (!hasPrefix) {
            index();
        }
    }

    @Override
    @Nullable
    Split append(byte[] key, Cell cell) {
        if (fill() < BULK_FILL) {
            insert(count(), key, cell, generation);
            return null;
        }
        releaseBytes();
        // The next page probably gets as large as this one.
        TreeLeaf next = new TreeLeaf(generation);
        next.bytes = new byte[used()];
        next.slots = new long[count() + 1];
        next.insert(0, key, cell, generation);
        return new Split(separator(key), next);
    }

    /** Returns the shortest prefix of a greater key that sorts after this page. */
    private byte[] separator(byte[] greater) {
        return Arrays.copyOf(greater, Arrays.mismatch(key(count() - 1), greater) + 1);
    }

    /** Overwrites record {@code i}, which has the given key. */
    void write(int i, byte[] key, Cell cell, long currentGeneration) {
        resize(i, KEY + key.length + PackedCell.length(cell));
        int at = offset(i);
        bytes[at] = (byte) (key.length >>> 8);
        bytes[at + 1] = (byte) key.length;
        System.arraycopy(key, 0, bytes, at + KEY, key.length);
        PackedCell.write(cell, bytes, at + KEY + key.length);
        setLargeValue(
                i,
                PackedCell.isLarge(cell) ? new LargeValue(cell.value(), currentGeneration) : null);
        newestCreation = Math.max(newestCreation, cell.createRevision());
    }

    void remove(int i) {
        resize(i, 0);
        System.arraycopy(slots, i + 1, slots, i, count() - i);
        size--;
        if (large != null) {
            System.arraycopy(large, i + 1, large, i, count() - i);
            large[count()] = null;
        }
    }

    private void setLargeValue(int i, @Nullable LargeValue value) {
        if (large == null && value != null) {
            large = new LargeValue[slots.length];
        }
        if (large != null) {
            large[i] = value;
        }
    }

    /** Gives a record a new length, by moving the records behind it. */
    private void resize(int i, int length) {
        int end = offset(i + 1);
        int growth = offset(i) + length - end;
        if (growth == 0) {
            return;
        }
        reserveBytes(used() + growth);
        System.arraycopy(bytes, end, bytes, end + growth, used() - end);
        for (int j = i + 1; j <= count(); j++) {
            slots[j] += growth;
        }
        if (growth < 0) {
            releaseBytes();
        }
    }

    /** Returns how many bytes may be unused. The size that a key is charged covers most of them. */
    private int slack() {
        return used() / 32 + 48 * count();
    }

    private void reserveBytes(int needed) {
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, needed + slack() * 3 / 4);
        }
    }

    void releaseBytes() {
        if (bytes.length > used() + slack()) {
            bytes = Arrays.copyOf(bytes, used() + slack() / 4);
        }
    }

    private void reserveSlots(int records) {
        if (records >= slots.length) {
            slots = Arrays.copyOf(slots, records + records / 2 + 1);
            large = large == null ? null : Arrays.copyOf(large, slots.length);
        }
    }

    @Override
    int fill() {
        return used() * 100 / Math.max(PAGE_BYTES, LEAST_KEYS * longestKey);
    }

    @Override
    long heapBytes() {
        return 96L + bytes.length + 12L * slots.length;
    }

    @Override
    TreeLeaf copy(long newGeneration) {
        TreeLeaf copy = new TreeLeaf(newGeneration);
        copy.bytes = bytes.clone();
        copy.slots = slots.clone();
        copy.large = large == null ? null : large.clone();
        copy.shared = shared;
        copy.longestKey = longestKey;
        copy.size = size;
        copy.newestCreation = newestCreation;
        return copy;
    }

    /** The upper half takes over the array. The caller must have it release the unused part. */
    @Override
    Split split(long newGeneration) {
        int middle = 1;
        while (middle < count() - 1 && offset(middle) < used() / 2) {
            middle++;
        }
        TreeLeaf right = new TreeLeaf(newGeneration);
        byte[] lower = Arrays.copyOf(bytes, offset(middle));
        right.bytes = bytes;
        right.append(this, middle);
        bytes = lower;
        if (large != null) {
            Arrays.fill(large, middle, count(), null);
        }
        size = middle;
        index();
        return new Split(separator(right.key(0)), right);
    }

    @Override
    void absorb(byte[] separator, TreeNode right) {
        append((TreeLeaf) right, 0);
    }

    /** Appends the records of another page, starting with record {@code first}. */
    private void append(TreeLeaf other, int first) {
        int from = other.offset(first);
        int to = used();
        reserveSlots(count() + other.count() - first);
        reserveBytes(to + other.used() - from);
        System.arraycopy(other.bytes, from, bytes, to, other.used() - from);
        for (int i = first; i < other.count(); i++) {
            setLargeValue(count(), other.largeValue(i));
            size++;
            slots[count()] = (long) to + other.offset(i + 1) - from;
        }
        index();
        newestCreation = Math.max(newestCreation, other.newestCreation);
    }
}
