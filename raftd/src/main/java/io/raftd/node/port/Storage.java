package io.raftd.node.port;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.Write;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the log and the hard state (term and vote) of one node.
 *
 * <p>All methods except {@link #close} and those that never block run on the disk thread, one call
 * at a time, and may block. A failed write or fsync throws {@link StorageFailure}. The storage must
 * not be used after such a failure, unless it {@link StorageFailure#isRepeatable}.
 */
public interface Storage extends AutoCloseable {
    /**
     * Makes the data directory part of a cluster. Writes the log first and the hard state second.
     * The last step is to rename a new identity file, which holds the cluster id, into place. The
     * directory counts as empty until that step is durable.
     *
     * @param genesis the first log entry, or null if the node joins an existing cluster and starts
     *     with an empty log
     */
    void form(UUID cluster, @Nullable Entry genesis);

    /**
     * Sets the log and the snapshots of a {@linkplain RecoveredState#damage damaged} directory
     * aside, and starts an empty log. The replica keeps its term and vote, and is marked as
     * rebuilding first.
     */
    RecoveredState rebuild();

    /**
     * Stores a batch of writes in the order of their ids, with one fsync of the log. A write may
     * record that the node has finished rebuilding a lost log. That fact is stored after everything
     * else in the batch. All writes are durable on return.
     */
    void persist(List<Write> writes);

    /**
     * Records that the log is committed up to this entry, so that a restarted node can apply the
     * committed entries immediately. The record is only a hint and need not be durable.
     */
    void committed(Entry entry);

    /**
     * Deletes the log segments whose entries all precede {@code firstIndex}, oldest first. Only
     * whole segments are deleted, so some entries before that index may remain. {@code firstIndex}
     * must not exceed the newest snapshot's index plus one.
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
     * Verifies a few MiB of the log's files as a start would, from that index or else from the
     * oldest stored entry. Returns the index at which to go on.
     */
    long verify(long from);

    /**
     * Records in the log that the last batch of writes was fsynced, and zeroes the space where
     * future entries will go. The node calls this method when the disk becomes idle after a write.
     * The call is cheap if there is nothing to do.
     */
    void idle();

    /**
     * Shows that the disk works, by a write and an fsync that change nothing. Measures the free
     * space too.
     */
    void probe();

    /**
     * Looks for files that another program has deleted, replaced or cut, and removes what would
     * keep the node from starting. The work does not grow with the size of the files.
     */
    FileCheck checkFiles();

    /**
     * Writes the hard state and the end of the log anew, as far as {@link #checkFiles} has found
     * them lost. Entries that the caller does not know to be durable may be dropped.
     *
     * @param neededFrom the first entry that the node has yet to apply. If the tail starts later,
     *     the entries before it are read from the lost files if that is still possible.
     * @return the index from which the log is intact, or 0 if the disk is full. Until a snapshot
     *     covers the entries before it, a start finds the log damaged.
     */
    long rewrite(LogTail tail, long neededFrom);

    /**
     * Marks the replica as rebuilding if the other voters can elect a leader without it, and
     * returns the failure with which the node must stop.
     */
    StorageFailure abandonLog(Configuration configuration, String loss);

    /**
     * Returns whether the disk has no space for new entries. Even then, the writes that are already
     * queued still fit. The result becomes false again when {@link #idle} finds free space. This
     * method is thread-safe and never blocks.
     */
    boolean isFull();

    /**
     * Sets disk space aside for the entries that are not durable yet, in place of the last call's.
     * Returns whether {@code more} bytes fit beside the {@code pending} ones, which were accepted
     * earlier. If not, the disk counts as full until they would, unless they only have to wait for
     * a snapshot. This method never blocks.
     */
    boolean reserve(long pending, long more);

    /** Returns how much of the space for {@link #reserve} only the log can use. */
    default long preallocatedBytes() {
        return 0;
    }

    /**
     * Returns the first index of the newest segment from which whole segments hold {@code bytes} up
     * to {@code index}, or 0 if the log is too short. This method never blocks.
     */
    long indexBefore(long index, long bytes);

    /**
     * Returns the index before which the log must be compacted to take at most {@code bytes}, or as
     * little as it can. Returns 0 if there is nothing to compact. This method never blocks.
     */
    long cutFor(long bytes);

    /**
     * Returns the index that follows the oldest segments which together exceed a size, or
     * Long.MAX_VALUE if the complete ones do not. This method never blocks.
     */
    long indexAfterOldest(long bytes);

    /**
     * Returns the latest plan for the disk, and notes the size of a snapshot of the current state
     * for the next one. This method never blocks.
     */
    DiskPlan plan(long snapshotBytes);

    /** Records in the log that the last batch of writes was fsynced, and releases the directory. */
    @Override
    void close();
}
