package io.raftd.trace;

/**
 * A ring buffer that stores a few numbers, such as timestamps, for each recent batch of log
 * entries. Each batch has one row, and the rows are in the order of their log indexes. Adding a
 * batch allocates no memory.
 */
final class BatchRing {
    static final int CAPACITY = 4096;

    /** The row number that means "no such batch". */
    static final long NONE = -1;

    /** Each row starts with the first and the last index of its batch. */
    private static final int HEADER = 2;

    private final int width;
    private final long[] cells;
    private long oldest;
    private long end;

    BatchRing(int columns) {
        width = HEADER + columns;
        cells = new long[CAPACITY * width];
    }

    /**
     * Adds a batch and returns its row. If the new batch overwrites log entries, the ring first
     * drops the batches that contain those entries.
     *
     * <p>If the ring is full, it evicts its oldest batch, provided that this batch has been
     * applied. Otherwise the new batch is not stored, and the result is {@link #NONE}. Without this
     * rule, a busy node would lose the times of slow writes before those writes finish.
     */
    long add(long first, long last, long applied) {
        while (end > oldest && last(end - 1) >= first) {
            end--;
        }
        if (end - oldest == CAPACITY) {
            if (last(oldest) > applied) {
                return NONE;
            }
            oldest++;
        }
        cells[offset(end)] = first;
        cells[offset(end) + 1] = last;
        return end++;
    }

    /** Stores a number. Does nothing if the row is {@link #NONE}. */
    void set(long row, int column, long value) {
        if (row != NONE) {
            cells[offset(row) + HEADER + column] = value;
        }
    }

    long get(long row, int column) {
        return cells[offset(row) + HEADER + column];
    }

    long first(long row) {
        return cells[offset(row)];
    }

    long last(long row) {
        return cells[offset(row) + 1];
    }

    /** Returns the row of the batch that contains the index, or {@link #NONE}. */
    long find(long index) {
        return findAny(index, index);
    }

    /**
     * Returns the row of the oldest batch with an index from {@code from} to {@code to}, or
     * {@link #NONE}.
     */
    long findAny(long from, long to) {
        long low = oldest;
        long high = end;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (last(middle) < from) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return from <= to && low < end && first(low) <= to ? low : NONE;
    }

    void clear() {
        oldest = end;
    }

    private int offset(long row) {
        return (int) (row % CAPACITY) * width;
    }
}
