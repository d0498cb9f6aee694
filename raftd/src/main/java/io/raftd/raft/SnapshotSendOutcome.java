package io.raftd.raft;

/** The immediate result of asking a leader to send its snapshot to a peer. */
public enum SnapshotSendOutcome {
    /** This node is not the leader. */
    NOT_LEADER,
    /** The leader has no such peer. */
    NO_PEER,
    /** The leader has no snapshot. */
    NO_SNAPSHOT,
    /** The peer already has all entries that the snapshot covers. */
    UNCHANGED,
    /** The peer has not answered for an election timeout. */
    SILENT,
    /** The transfer is running. It ends when the peer acknowledges the snapshot's index. */
    IN_PROGRESS
}
