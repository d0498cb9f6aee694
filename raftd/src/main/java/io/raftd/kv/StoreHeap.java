package io.raftd.kv;

import io.raftd.capacity.MemoryPlan;
import io.raftd.kv.command.RestoreStep.Pair;

/**
 * The heap that a store has. What the state and a restore leave of it is for old data: first for a
 * snapshot that is being written, then for tombstones, and then for the views of readers.
 *
 * @param bytes the share of the store
 * @param leastSpare the memory for old data, however much the state takes
 * @param ceilingBytes the size from which a state cannot fit, even if nothing else needs the heap
 */
public record StoreHeap(long bytes, long leastSpare, long ceilingBytes) {
    public static final StoreHeap UNLIMITED = new StoreHeap(Long.MAX_VALUE / 2, 0, Long.MAX_VALUE);

    /** By how much {@link Pair#bytes} may overestimate a key. */
    private static final int KEY_MARGIN = 48;

    public static StoreHeap of(MemoryPlan plan) {
        return new StoreHeap(plan.store(), plan.leastOldData(), plan.ceiling());
    }

    /** Returns the memory for old data beside what is in use. */
    long spare(long usedBytes) {
        return Math.max(leastSpare, bytes - usedBytes);
    }

    boolean holds(long stateBytes, long keys) {
        return stateBytes - KEY_MARGIN * keys <= ceilingBytes;
    }
}
