package io.raftd.kv.apply;

import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.Cell;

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
        add(new RestoreStep.Pair(key, value));
    }

    public void add(RestoreStep.Pair pair) {
        add(pair.key(), cell(pair));
    }

    public void add(byte[] key, Cell cell) {
        items++;
        bytes += bytes(key, cell.value().length(), cell.lease());
        digest += cell.hash();
    }

    public void add(RestoreStep.Lease lease) {
        bytes += LeaseTable.LEASE_BYTES;
        digest += granted(lease).hash();
    }

    /** Returns the estimated heap size of a key, with its link to a lease. */
    public static long bytes(byte[] key, int valueLength, long lease) {
        return RestoreStep.Pair.bytes(key, valueLength)
                + (lease == 0 ? 0 : LeaseTable.LINK_BYTES + key.length);
    }

    static Cell cell(RestoreStep.Pair pair) {
        RestoreStep.Origin from = pair.origin();
        return from == null
                ? Cell.restored(pair.key(), pair.value())
                : Cell.of(
                        pair.key(),
                        pair.value(),
                        from.createRevision(),
                        from.modRevision(),
                        from.version(),
                        from.lease());
    }

    /** Returns an imported lease as it is staged, on a clock that stands at 0. */
    public static LeaseTable.Granted granted(RestoreStep.Lease lease) {
        return new LeaseTable.Granted(
                lease.id(), lease.ttlMs(), lease.ttlMs(), false, LeaseTable.NO_OWNER);
    }

    public long digest() {
        return digest;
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
}
