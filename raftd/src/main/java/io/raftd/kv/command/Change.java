package io.raftd.kv.command;

import org.jspecify.annotations.Nullable;

/**
 * One change to the key-value store: a key was written or deleted. The store reports changes to
 * clients that watch keys.
 *
 * @param revision the store's revision after the change. The revision is a counter that grows with
 *     each write.
 * @param item the key's new state, or null if the key was deleted
 * @param previous the key's state before the change, or null if the key did not exist
 */
public record Change(
        byte[] key,
        long revision,
        @Nullable Item item,
        @Nullable Item previous) {
    private static final int OVERHEAD = 64;

    /**
     * Returns an upper bound for the number of bytes that this change takes up in a network
     * message. {@code withPrevious} says whether the message includes the key's previous state.
     */
    public long bytes(boolean withPrevious) {
        return OVERHEAD
                + (item == null ? key.length : item.bytes())
                + (withPrevious && previous != null ? previous.bytes() : 0);
    }
}
