package io.raftd.raft.model;

/**
 * Describes a snapshot file. The file's content depends only on the log up to the snapshot's index,
 * so all nodes write identical snapshots at the same index. A new leader can therefore resume a
 * snapshot transfer that another leader began.
 *
 * @param bytes the size of the file
 * @param digest the SHA-256 of the file, in hexadecimal
 */
public record Snapshot(SnapshotPoint point, long bytes, String digest) {
    /** The feature level from which the history of changes is not part of a snapshot's file. */
    public static final int SEPARATE_HISTORY_LEVEL = 4;

    /**
     * Returns whether a transfer goes on past the end of the file, with the sender's history of
     * changes. Either side may cut that short: the sender with an empty chunk, the receiver by
     * installing.
     */
    public boolean isFollowedByHistory() {
        return point.configuration().featureLevel() >= SEPARATE_HISTORY_LEVEL;
    }

    public long index() {
        return point.index();
    }

    public long term() {
        return point.term();
    }

    @Override
    public String toString() {
        return "snapshot (" + index() + "," + term() + ")";
    }
}
