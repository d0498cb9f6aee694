package io.raftd.node;

import io.raftd.raft.Entry;
import io.raftd.raft.Write;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the log and the hard state (term and vote) of one node.
 *
 * <p>Except for {@link #isFull}, {@link #room} and {@link #close}, methods run on the disk thread,
 * one call at a time, and may block. A failed write or fsync throws {@link StorageFailure}. The
 * storage must not be used afterwards.
 */
public interface Storage extends AutoCloseable {
    /**
     * Makes the data directory part of a cluster. Writes the log, then the hard state, and finally
     * renames the identity file into place. The directory counts as empty until that rename is
     * durable.
     *
     * @param genesis the first log entry, or null if the node joins an existing cluster and starts
     *     with an empty log
     */
    void form(UUID cluster, @Nullable Entry genesis);

    /**
     * Stores the writes in the order of their ids, with one fsync of the log. A write may record
     * that a lost log has been rebuilt. That fact is stored last. All writes are durable on return.
     */
    void persist(List<Write> writes);

    /**
     * Records that the log is committed up to this entry, so that a restarted node can apply the
     * committed entries at once. This is only a hint and need not be durable.
     */
    void committed(Entry entry);

    /**
     * Deletes the segments that hold only entries before {@code firstIndex}, oldest first. Some
     * earlier entries may remain. {@code firstIndex} must not exceed the newest snapshot's index
     * plus one.
     */
    void compact(long firstIndex);

    /**
     * Durably records that the cluster has removed this replica. No node can start on the directory
     * afterwards.
     */
    void retire();

    /**
     * Reads entries starting at index {@code from}. Returns as many as fit into {@code maxBytes},
     * but at least one.
     *
     * @throws IllegalArgumentException if {@code from} is not in the log
     */
    List<Entry> read(long from, int maxBytes);

    /**
     * Marks the last batch as fsynced, and fills the space for future entries with zeros. The node
     * calls this when the disk falls idle after a write. The call is cheap if there is nothing to
     * do.
     */
    void idle();

    /**
     * Returns whether the disk has no space for new entries. Pending writes still fit.
     * {@link #idle} clears the condition when it finds space. This method is thread-safe and never
     * blocks.
     */
    boolean isFull();

    /**
     * Returns how many bytes of new entries are certain to fit, or Long.MAX_VALUE if the disk is
     * not full. This method is thread-safe and never blocks.
     */
    long room();

    /** Marks the last batch as fsynced and releases the directory. */
    @Override
    void close();
}
