package io.raftd.raft;

/** The immediate result of a request to change the cluster's membership. */
public enum ChangeOutcome {
    /**
     * The new configuration is in the log and in effect. A change of voters first goes through a
     * joint configuration, which holds both the old and the new voters. The change is complete once
     * the final configuration is committed.
     */
    STARTED,
    /** This node is not the leader. */
    NOT_LEADER,
    /** A leadership transfer is in progress. */
    HANDING_OVER,
    /**
     * The leader has not yet committed an entry of its own term. Until then, another node may hold
     * a configuration from an earlier term that this leader has never seen. That configuration
     * could still be committed. See Ongaro's July 2015 correction to section 4.1 of his
     * dissertation.
     */
    NO_OWN_COMMIT,
    /** Another change is uncommitted or still in its joint phase. */
    IN_PROGRESS,
    /**
     * A learner that would become a voter has not yet stored the current configuration. A node
     * cannot vote until its own log lists it as a member. Promoting the learner now could therefore
     * block a later election that needs the promoted node's vote.
     */
    LEARNER_LACKS_CONFIGURATION
}
