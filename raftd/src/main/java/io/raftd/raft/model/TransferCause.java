package io.raftd.raft.model;

/** Why a leader transfers leadership. It never affects a vote. */
public enum TransferCause {
    /** The leader is stopping or unfit to lead. */
    OTHER,
    /** An operator named the successor. */
    REQUESTED,
    /** The successor has a higher priority than the leader. */
    PRIORITY
}
