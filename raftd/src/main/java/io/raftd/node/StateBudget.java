package io.raftd.node;

import io.raftd.capacity.MemoryPlan;

import java.util.function.BooleanSupplier;

/**
 * The share of one node's heap that the replicated state may use. Sizes are measured by
 * {@link io.raftd.node.port.StateMachine#heapBytes}.
 *
 * @param maxBytes this node's limit on the size of the state
 * @param requestedBytes the limit that an operator has set, or 0
 * @param twiceBytes the largest size at which two copies of the state fit into the heap. A second
 *     copy exists while a backup is restored.
 * @param grace whether the default limit is currently doubled. An older version of raftd had no
 *     limit, so after an upgrade the state may already be too large. Doubling the limit leaves room
 *     for such a state.
 */
public record StateBudget(
        long maxBytes, long requestedBytes, long twiceBytes, BooleanSupplier grace) {
    /** A budget that is never exhausted. */
    public static final StateBudget UNLIMITED =
            new StateBudget(Long.MAX_VALUE / 4, true, Long.MAX_VALUE / 4);

    public StateBudget(long maxBytes, boolean chosen, long twiceBytes) {
        this(maxBytes, chosen ? maxBytes : 0, twiceBytes, () -> false);
    }

    /** Returns whether the limit is the one that an operator has set. */
    public boolean chosen() {
        return requestedBytes == maxBytes;
    }

    /** Returns whether an operator has set a limit that the heap cannot carry. */
    public boolean isLowered() {
        return requestedBytes > maxBytes;
    }

    public StateBudget withGrace(BooleanSupplier active) {
        return new StateBudget(maxBytes, requestedBytes, twiceBytes, active);
    }

    /**
     * Returns the budget for a heap of the given size.
     *
     * @param requested the configured limit, or 0. The limit is never above {@link #twiceBytes}.
     */
    public static StateBudget of(long requested, long heapBytes) {
        long twice = new MemoryPlan(heapBytes).state();
        long max = requested == 0 ? twice : Math.min(requested, twice);
        return new StateBudget(max, requested, twice, () -> false);
    }
}
