package io.raftd.kv.mvcc;

import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.PackedCell;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Up to {@value #CHANGES} consecutive changes of the {@link History}, packed into a few arrays. A
 * chunk whose changes have been dropped is used again.
 */
public final class HistoryChunk {
    static final int CHANGES = 256;

    /** The numbers that are kept for each change. */
    enum Field {
        REVISION,
        /** The cluster time of the change. */
        TIME_MS,
        /** The position of the previous change to the same key. */
        PREVIOUS,
        /** The total size of all earlier changes. */
        BYTES_BEFORE,
        /** The sum of the hashes of all earlier changes. */
        DIGEST_BEFORE
    }

    private static final int FIELDS = Field.values().length;

    /** Each change has three parts in {@link #bytes}. An absent cell is an empty part. */
    private static final int PARTS = 3;

    private static final int KEY = 0;
    private static final int BEFORE = 1;
    private static final int AFTER = 2;

    /** See {@link Generations}. */
    final long generation;

    private final long[] numbers;

    /** Where each part starts, followed by where the last one ends. */
    private final int[] offsets;

    private byte[] bytes;

    /** The large value of each part that has one. The array exists once it is needed. */
    private byte @Nullable [] @Nullable [] large;

    HistoryChunk(long generation, int expectedBytes) {
        this.generation = generation;
        numbers = new long[CHANGES * FIELDS];
        offsets = new int[CHANGES * PARTS + 1];
        bytes = new byte[expectedBytes];
    }

    /** Copies a chunk. */
    HistoryChunk(long generation, HistoryChunk other) {
        this.generation = generation;
        numbers = other.numbers.clone();
        offsets = other.offsets.clone();
        bytes = other.bytes.clone();
        large = other.large == null ? null : other.large.clone();
    }

    private static int index(long position) {
        return (int) (position % CHANGES);
    }

    @SuppressWarnings("EnumOrdinal") // the layout exists only in memory
    private static int slot(long position, Field field) {
        return index(position) * FIELDS + field.ordinal();
    }

    long get(long position, Field field) {
        return numbers[slot(position, field)];
    }

    void set(long position, Field field, long number) {
        numbers[slot(position, field)] = number;
    }

    /** Returns the number of bytes that the changes of this full chunk take up. */
    int usedBytes() {
        return offsets[CHANGES * PARTS];
    }

    /** Writes the change that follows the last one written, or the first one. */
    void write(long position, byte[] key, @Nullable Cell before, @Nullable Cell after) {
        int part = index(position) * PARTS;
        int at = open(part + KEY, key.length);
        System.arraycopy(key, 0, bytes, at, key.length);
        write(part + BEFORE, before);
        write(part + AFTER, after);
        if (index(position) == CHANGES - 1 && bytes.length > usedBytes() + usedBytes() / 3) {
            bytes = Arrays.copyOf(bytes, usedBytes());
        }
    }

    private void write(int part, @Nullable Cell cell) {
        int at = open(part, cell == null ? 0 : PackedCell.length(cell));
        if (cell != null) {
            PackedCell.write(cell, bytes, at);
            if (PackedCell.isLarge(cell)) {
                if (large == null) {
                    large = new byte[CHANGES * PARTS][];
                }
                large[part] = cell.value();
            }
        }
    }

    /** Makes room for a part, and returns its offset. */
    private int open(int part, int length) {
        int end = offsets[part] + length;
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, end + end / 4);
        }
        offsets[part + 1] = end;
        return offsets[part];
    }

    public byte[] key(long position) {
        int part = index(position) * PARTS + KEY;
        return Arrays.copyOfRange(bytes, offsets[part], offsets[part + 1]);
    }

    int compareKey(long position, byte[] other) {
        int part = index(position) * PARTS + KEY;
        return Arrays.compareUnsigned(
                bytes, offsets[part], offsets[part + 1], other, 0, other.length);
    }

    public @Nullable PackedCell before(long position) {
        return cell(index(position) * PARTS + BEFORE);
    }

    public @Nullable PackedCell after(long position) {
        return cell(index(position) * PARTS + AFTER);
    }

    private @Nullable PackedCell cell(int part) {
        return offsets[part] == offsets[part + 1]
                ? null
                : new PackedCell(bytes, offsets[part], large == null ? null : large[part]);
    }

    boolean hasLargeValues() {
        return large != null;
    }

    void releaseLargeValues(long position) {
        if (large != null) {
            Arrays.fill(large, index(position) * PARTS, (index(position) + 1) * PARTS, null);
        }
    }
}
