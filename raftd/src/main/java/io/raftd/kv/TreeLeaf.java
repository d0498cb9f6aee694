package io.raftd.kv;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A page of a {@link KeyTree}: records in key order, back to back in one array. A record is the
 * length of the key (two bytes), the key and a {@link PackedCell}. Overwriting a key allocates
 * nothing that outlives the write, so the garbage collector has nothing to move.
 *
 * <p>The array grows and shrinks with the records, so a half-empty page wastes no memory.
 */
final class TreeLeaf extends TreeNode {
    private static final int PAGE_BYTES = 8192;
    private static final int KEY = 2;

    private byte[] bytes = {};

    /** Where each record starts, followed by where the last one ends. */
    private int[] offsets = {0};

    /** The large value of each record that has one. The array exists once it is needed. */
    private @Nullable LargeValue @Nullable [] large;

    /** A value outside the page, and the generation in which it was written. */
    record LargeValue(byte[] bytes, long generation) {}

    TreeLeaf(long generation) {
        super(generation);
    }

    int count() {
        return (int) size;
    }

    private int used() {
        return offsets[count()];
    }

    /** Returns the index of the key, or {@code ~insertionPoint} if the key is absent. */
    int search(byte[] key) {
        int low = 0;
        int high = count() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return ~low;
    }

    /** Returns the number of keys that are smaller than the given key. */
    int rank(byte[] key) {
        int i = search(key);
        return i < 0 ? ~i : i;
    }

    int compare(int i, byte[] key) {
        int at = offsets[i] + KEY;
        return Arrays.compareUnsigned(bytes, at, at + keyLength(i), key, 0, key.length);
    }

    int keyLength(int i) {
        return (bytes[offsets[i]] & 0xff) << 8 | bytes[offsets[i] + 1] & 0xff;
    }

    byte[] key(int i) {
        int at = offsets[i] + KEY;
        return Arrays.copyOfRange(bytes, at, at + keyLength(i));
    }

    PackedCell cell(int i) {
        LargeValue value = largeValue(i);
        return new PackedCell(
                bytes, offsets[i] + KEY + keyLength(i), value == null ? null : value.bytes);
    }

    @Nullable
    LargeValue largeValue(int i) {
        return large == null ? null : large[i];
    }

    /** Inserts an empty record, which {@link #write} must fill. */
    void open(int i) {
        reserveSlots(count() + 1);
        System.arraycopy(offsets, i, offsets, i + 1, count() + 1 - i);
        if (large != null) {
            System.arraycopy(large, i, large, i + 1, count() - i);
        }
        size++;
    }

    void write(int i, byte[] key, Cell cell, long currentGeneration) {
        resize(i, KEY + key.length + PackedCell.length(cell));
        int at = offsets[i];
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
        System.arraycopy(offsets, i + 1, offsets, i, count() - i);
        size--;
        if (large != null) {
            System.arraycopy(large, i + 1, large, i, count() - i);
            large[count()] = null;
        }
    }

    private void setLargeValue(int i, @Nullable LargeValue value) {
        if (large == null && value != null) {
            large = new LargeValue[offsets.length];
        }
        if (large != null) {
            large[i] = value;
        }
    }

    /** Gives a record a new length, by moving the records behind it. */
    private void resize(int i, int length) {
        int end = offsets[i + 1];
        int growth = offsets[i] + length - end;
        if (growth == 0) {
            return;
        }
        reserveBytes(used() + growth);
        System.arraycopy(bytes, end, bytes, end + growth, used() - end);
        for (int j = i + 1; j <= count(); j++) {
            offsets[j] += growth;
        }
        releaseBytes();
    }

    private void reserveBytes(int needed) {
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, needed + needed / 4);
        }
    }

    private void releaseBytes() {
        if (bytes.length > used() + used() / 2) {
            bytes = Arrays.copyOf(bytes, used() + used() / 8);
        }
    }

    private void reserveSlots(int records) {
        if (records >= offsets.length) {
            offsets = Arrays.copyOf(offsets, records + records / 2 + 1);
            large = large == null ? null : Arrays.copyOf(large, offsets.length);
        }
    }

    @Override
    int fill() {
        return used() * 100 / PAGE_BYTES;
    }

    @Override
    long heapBytes() {
        return 96L + bytes.length + 8L * offsets.length;
    }

    @Override
    TreeLeaf copy(long newGeneration) {
        TreeLeaf copy = new TreeLeaf(newGeneration);
        copy.bytes = bytes.clone();
        copy.offsets = offsets.clone();
        copy.large = large == null ? null : large.clone();
        copy.size = size;
        copy.newestCreation = newestCreation;
        return copy;
    }

    @Override
    Split split(long newGeneration) {
        int middle = 1;
        while (middle < count() - 1 && offsets[middle] < used() / 2) {
            middle++;
        }
        TreeLeaf right = new TreeLeaf(newGeneration);
        right.append(this, middle);
        if (large != null) {
            Arrays.fill(large, middle, count(), null);
        }
        size = middle;
        releaseBytes();
        byte[] first = right.key(0);
        // The shortest prefix of the right half's first key that sorts after the left half.
        return new Split(Arrays.copyOf(first, Arrays.mismatch(key(middle - 1), first) + 1), right);
    }

    @Override
    void absorb(byte[] separator, TreeNode right) {
        append((TreeLeaf) right, 0);
    }

    /** Appends the records of another page, starting with record {@code first}. */
    private void append(TreeLeaf other, int first) {
        int from = other.offsets[first];
        int to = used();
        reserveSlots(count() + other.count() - first);
        reserveBytes(to + other.used() - from);
        System.arraycopy(other.bytes, from, bytes, to, other.used() - from);
        for (int i = first; i < other.count(); i++) {
            setLargeValue(count(), other.largeValue(i));
            size++;
            offsets[count()] = to + other.offsets[i + 1] - from;
        }
        newestCreation = Math.max(newestCreation, other.newestCreation);
    }
}
