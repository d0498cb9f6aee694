package io.raftd.trace;

/**
 * Keeps a few numbers for each of the latest batches of log entries, in index order and without
 * allocating.
 */
final class BatchRing {
    static final int CAPACITY = 4096;

    /** The row number that stands for a batch which the ring does not have. */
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
     * Adds a batch and returns its row. Like the log, the ring first drops the batches that the new
     * one overwrites.
     *
     * <p>A full ring evicts its oldest batch only if that batch is applied, and otherwise returns
     * {@link #NONE}. Without this rule, a busy node would forget exactly the slow writes before
     * they finish.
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
