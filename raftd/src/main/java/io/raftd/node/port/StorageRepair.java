package io.raftd.node.port;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.LogTail;

/**
 * Finds damaged or lost files of a node's {@link Storage}, and repairs them or gives them up. The
 * methods run on the disk thread and may fail, just like those of the storage.
 */
public interface StorageRepair {
    /**
     * Verifies a few MiB of the log's files as a start would, from that index or else from the
     * oldest stored entry. Returns the index at which to go on.
     */
    long verify(long from);

    /**
     * Looks for files that another program has deleted, replaced or cut, and removes what would
     * keep the node from starting. The work does not grow with the size of the files.
     */
    FileCheck checkFiles();

    /**
     * Rewrites the hard state and the end of the log, as far as {@link #checkFiles} has found them
     * lost. Entries that the caller does not know to be durable may be dropped.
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
     * Sets the log and the snapshots of a {@linkplain RecoveredState#damage damaged} directory
     * aside, and starts an empty log. The replica keeps its term and vote, and is marked as
     * rebuilding first.
     */
    RecoveredState rebuild();
}
