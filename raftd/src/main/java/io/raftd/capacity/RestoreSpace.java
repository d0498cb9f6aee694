package io.raftd.capacity;

import io.raftd.text.Advice;
import io.raftd.text.Phrases;

import org.jspecify.annotations.Nullable;

/**
 * The memory and the disk space that a restore needs. Until its commit, every node holds the old
 * and the new keys.
 */
public final class RestoreSpace {
    private RestoreSpace() {}

    /**
     * Returns why an upload of this size does not fit into the heap, or null if it does.
     *
     * @param stateBytes the present size of the state
     * @param maxBytes the limit of the state
     * @param twiceBytes the largest state that fits into the heap twice
     */
    public static @Nullable Advice inMemory(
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

    /** Returns why keys that take this much of a snapshot do not fit on the disks, or null. */
    public static @Nullable Advice onDisk(long storedBytes, long limitBytes) {
        return storedBytes <= limitBytes
                ? null
                : Advice.of(
                        "the restore needs " + Phrases.size(storedBytes)
                                + ", but the disks have space for only " + Phrases.size(limitBytes),
                        "give the nodes more disk space, or delete keys first");
    }
}
