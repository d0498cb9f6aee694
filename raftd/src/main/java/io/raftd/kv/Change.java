package io.raftd.kv;

import org.jspecify.annotations.Nullable;

/**
 * A write to one key, or its deletion.
 *
 * @param item the key's new state, or null if the key was deleted
 * @param previous the key's state before, or null if the key did not exist
 */
public record Change(
        byte[] key,
        long revision,
        @Nullable Item item,
        @Nullable Item previous) {
    private static final int OVERHEAD = 64;

    /** Returns an upper bound for the size of the change in a message. */
    public long bytes(boolean withPrevious) {
        return OVERHEAD
                + (item == null ? key.length : item.bytes())
                + (withPrevious && previous != null ? previous.bytes() : 0);
    }
}
