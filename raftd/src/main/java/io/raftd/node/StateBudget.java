package io.raftd.node;

import java.util.function.BooleanSupplier;

/**
 * The share of one node's heap that the replicated state may use. Sizes are measured by
 * {@link StateMachine#heapBytes}.
 *
 * @param maxBytes this node's limit
 * @param chosen true if an operator set the limit, false if it is the default
 * @param twiceBytes the largest state that fits into the heap twice. A second copy exists while a
 *     snapshot is written, installed or restored.
 * @param grace whether the default limit is currently doubled, because the state was written by a
 *     release that had no limit
 */
public record StateBudget(long maxBytes, boolean chosen, long twiceBytes, BooleanSupplier grace) {
    /** A budget that is never exhausted. */
    public static final StateBudget UNLIMITED =
            new StateBudget(Long.MAX_VALUE / 4, true, Long.MAX_VALUE / 4);

    public StateBudget(long maxBytes, boolean chosen, long twiceBytes) {
        this(maxBytes, chosen, twiceBytes, () -> false);
    }

    public StateBudget withGrace(BooleanSupplier active) {
        return new StateBudget(maxBytes, chosen, twiceBytes, active);
    }

    /** Returns the heap size needed to hold a state of the given size twice. */
    public static long heapFor(long twiceBytes) {
        return twiceBytes / 3 * 8 + FIXED_BYTES;
    }

    /** The memory that the process always needs for code, the newest log entries and buffers. */
    private static final long FIXED_BYTES = 24L << 20;

    /**
     * Returns the budget for a heap of the given size. A quarter of the heap stays free for
     * requests and for the garbage collector.
     *
     * @param maxBytes the configured limit, or 0 for the largest state that fits twice
     */
    public static StateBudget of(long maxBytes, long heapBytes) {
        long twice = Math.max(heapBytes / 16, (heapBytes - FIXED_BYTES) / 8 * 3);
        return new StateBudget(maxBytes == 0 ? twice : maxBytes, maxBytes != 0, twice);
    }
}
