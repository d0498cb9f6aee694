package io.raftd.kv.command;

/**
 * A key with its value and metadata, as returned by a query to the key-value store. The store's
 * revision is a counter that grows with each write.
 *
 * @param createRevision the store's revision after the write that created the key
 * @param modRevision the store's revision after the last write to the key
 * @param version the number of writes to the key, counting its creation as 1
 * @param lease the id of the key's lease, or 0 if the key has no lease. A lease is a timer that
 *     deletes its keys when it expires.
 */
public record Item(
        byte[] key, byte[] value, long createRevision, long modRevision, long version, long lease) {
    private static final int OVERHEAD = 32;

    /** Creates an item that does not expire. */
    public Item(byte[] key, byte[] value, long createRevision, long modRevision, long version) {
        this(key, value, createRevision, modRevision, version, 0);
    }

    /**
     * Returns how many bytes this item takes up in a page of scan results: the key, the value, and
     * {@value #OVERHEAD} bytes for the metadata.
     */
    public long bytes() {
        return bytes(key.length, value.length);
    }

    /** Returns {@link #bytes()} for an item with these lengths. */
    public static long bytes(int keyLength, int valueLength) {
        return (long) keyLength + valueLength + OVERHEAD;
    }
}
