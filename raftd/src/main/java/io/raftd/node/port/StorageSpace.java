package io.raftd.node.port;

/**
 * Tells how much disk space a node's {@link Storage} has, and how far its log must be compacted to
 * free some. No method blocks, so the event loop may call them while the disk thread writes.
 */
public interface StorageSpace {
    /**
     * Returns whether the disk has no space for new entries. The result becomes false again when
     * {@link Storage#idle} finds free space.
     */
    boolean isFull();

    /**
     * Sets disk space aside for the entries that are not durable yet, in place of the last call's.
     * Returns whether {@code more} bytes fit beside the {@code pending} ones, which were accepted
     * earlier. If not, the disk counts as full until they would, unless they only have to wait for
     * a snapshot.
     */
    boolean reserve(long pending, long more);

    /** Notes whether a snapshot is about to start, whose space {@link #reserve} must leave. */
    default void awaitSnapshot(boolean due) {}

    /** Returns how much of the space for {@link #reserve} only the log can use. */
    default long preallocatedBytes() {
        return 0;
    }

    /**
     * Returns the first index of the newest segment from which whole segments hold {@code bytes} up
     * to {@code index}, or 0 if the log is too short.
     */
    long indexBefore(long index, long bytes);

    /**
     * Returns the index before which the log must be compacted to take at most {@code bytes}, or as
     * little as it can. Returns 0 if there is nothing to compact.
     */
    long cutFor(long bytes);

    /**
     * Returns the index that follows the oldest segments which together exceed a size, or
     * Long.MAX_VALUE if the complete ones do not.
     */
    long indexAfterOldest(long bytes);

    /**
     * Returns the latest plan for the log's disk, and notes the size of a snapshot of the current
     * state for the next one.
     */
    DiskPlan plan(long snapshotBytes);

    /** Returns how large a state the disk can hold. */
    DiskCapacity capacity();
}
