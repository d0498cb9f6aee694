package io.raftd.raft;

/** The immediate result of a request to transfer leadership. */
public enum TransferOutcome {
    /** The transfer has started. It is aborted unless it succeeds within an election timeout. */
    STARTED,
    /** The target is already the leader. */
    ALREADY_LEADER,
    /** This node is not the leader. */
    NOT_LEADER,
    /** The target is not a voter, or is being removed from the voters. */
    NOT_A_VOTER,
    /** No target was given, and no follower can take over. */
    NO_SUCCESSOR,
    /** Another transfer is in progress. */
    IN_PROGRESS
}
