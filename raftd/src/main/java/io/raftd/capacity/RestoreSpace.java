package io.raftd.capacity;

import io.raftd.text.Advice;
import io.raftd.text.Phrases;

import org.jspecify.annotations.Nullable;

/** The memory that a restore needs. Until its commit, every node holds the old and the new keys. */
public final class RestoreMemory {
    private RestoreMemory() {}

    /**
     * Returns why an upload of this size does not fit, or null if it does.
     *
     * @param stateBytes the present size of the state
     * @param maxBytes the limit of the state
     * @param twiceBytes the largest state that fits into the heap twice
     */
    public static @Nullable Advice excess(
            long bytes, long stateBytes, long maxBytes, long twiceBytes) {
        long free = Math.max(0, Math.min(maxBytes, 2 * twiceBytes - stateBytes));
        if (bytes <= free) {
            return null;
        }
        long heapMiB = (MemoryPlan.heapFor(Math.max(bytes, (bytes + stateBytes) / 2)) >> 20) + 1;
        return Advice.of(
                "the restore needs " + Phrases.size(bytes) + " of memory, but only "
                        + Phrases.size(free) + " is free",
                "restart all nodes with RAFTD_JAVA_OPTS=-Xmx" + heapMiB + "m",
                "raise --max-state too, if it is set");
    }
}
