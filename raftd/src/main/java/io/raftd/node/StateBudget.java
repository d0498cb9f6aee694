package io.raftd.node;

import io.raftd.capacity.MemoryPlan;

/**
 * The share of one node's heap that the replicated state may use. Sizes are measured by
 * {@link io.raftd.node.port.StateMachine#heapBytes}.
 *
 * @param maxBytes this node's limit on the size of the state
 * @param requestedBytes the limit that an operator has set, or 0
 * @param twiceBytes the largest size at which two copies of the state fit into the heap. A second
 *     copy exists while a backup is restored.
 */
public record StateBudget(long maxBytes, long requestedBytes, long twiceBytes) {
    /** A budget that is never exhausted. */
    public static final StateBudget UNLIMITED =
            new StateBudget(Long.MAX_VALUE / 4, true, Long.MAX_VALUE / 4);

    public StateBudget(long maxBytes, boolean chosen, long twiceBytes) {
        this(maxBytes, chosen ? maxBytes : 0, twiceBytes);
    }

    /** Returns whether the limit is the one that an operator has set. */
    public boolean chosen() {
        return requestedBytes == maxBytes;
    }

    /** Returns whether an operator has set a limit that the heap cannot carry. */
    public boolean isLowered() {
        return requestedBytes > maxBytes;
    }

    /**
     * Returns the budget for a heap of the given size.
     *
     * @param requested the configured limit, or 0. The limit is never above {@link #twiceBytes}.
     */
    public static StateBudget of(long requested, long heapBytes) {
        long twice = new MemoryPlan(heapBytes).state();
        long max = requested == 0 ? twice : Math.min(requested, twice);
        return new StateBudget(max, requested, twice);
    }
}
