package io.raftd.kv.apply;

import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.tree.Cell;

import java.util.UUID;

/**
 * Computes the item count, size and digest that a client announces when it starts a restore. A
 * restore uploads a new set of items (keys and values) to the store, which checks the upload
 * against these totals. Items may be added in any order.
 */
public final class RestoreTotals {
    private long items;
    private long bytes;
    private long digest;

    public void add(byte[] key, byte[] value) {
        items++;
        bytes += RestoreStep.Pair.bytes(key, value);
        digest += Cell.restored(key, value).hash();
    }

    public long items() {
        return items;
    }

    /**
     * Returns the estimated heap size of the items. The store rejects a restore larger than
     * {@link RestoreStep#MAX_BYTES}.
     */
    public long bytes() {
        return bytes;
    }

    /** Returns the command that starts a restore of the added items. */
    public RestoreStep.Begin begin(UUID id) {
        return new RestoreStep.Begin(id, items, bytes, digest);
    }
}
