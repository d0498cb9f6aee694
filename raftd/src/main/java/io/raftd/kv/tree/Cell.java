package io.raftd.kv.tree;

import io.raftd.kv.command.Item;

/**
 * The value and metadata of one key. The revisions are relative to the last restore, so that the
 * commit of a restore need not update or rehash the restored keys.
 *
 * @param hash the cell's share of the digest. It also covers the key.
 * @param position where the history recorded the write of this cell, or {@link #NOWHERE}. Positions
 *     are local to a node, and not part of the replicated state.
 */
public record Cell(
        Value value,
        long createRevision,
        long modRevision,
        long version,
        long lease,
        long hash,
        long position) {
    /** The position of a change that was not recorded. */
    public static final long NOWHERE = -1;

    /** The hash seed: "item" in ASCII. */
    private static final long ITEM_TAG = 0x6974656dL;

    public static Cell of(
            byte[] key,
            byte[] value,
            long createRevision,
            long modRevision,
            long version,
            long lease) {
        StateHash hash = new StateHash(ITEM_TAG)
                .add(key)
                .add(value)
                .add(createRevision)
                .add(modRevision)
                .add(version);
        // A key without a lease must hash as it does in a release without leases.
        if (lease != 0) {
            hash.add(lease);
        }
        return new Cell(
                Value.of(value), createRevision, modRevision, version, lease, hash.end(), NOWHERE);
    }

    /** Returns the cell of a restored key. Relative revisions count the restore as write 1. */
    public static Cell restored(byte[] key, byte[] value) {
        return of(key, value, 1, 1, 1, 0);
    }

    /**
     * Returns a cell that points to a deletion in the history. Its version is the revision that had
     * created the key, or 0 if that is unknown.
     */
    public static Cell tombstone(long createdAt, long deletedAt, long position) {
        return new Cell(Value.EMPTY, deletedAt, deletedAt, createdAt, 0, 0, position);
    }

    public Cell at(long newPosition) {
        return new Cell(value, createRevision, modRevision, version, lease, hash, newPosition);
    }

    /** Returns the cell as clients see it. {@code base} is the revision before the last restore. */
    public Item item(byte[] key, long base) {
        return item(key, base, value.length());
    }

    /** Returns the item with only the start of its value. */
    public Item item(byte[] key, long base, int maxValueBytes) {
        return new Item(
                key,
                value.prefix(maxValueBytes),
                base + createRevision,
                base + modRevision,
                version,
                lease);
    }
}
