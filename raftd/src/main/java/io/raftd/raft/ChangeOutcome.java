package io.raftd.raft;

/** The immediate result of a request to change the cluster's membership. */
public enum ChangeOutcome {
    /**
     * The new configuration is in the log and in effect. The change is complete once a
     * configuration that is not joint has been committed.
     */
    STARTED,
    /** This node is not the leader. */
    NOT_LEADER,
    /** A leadership transfer is in progress. */
    HANDING_OVER,
    /**
     * The leader has not yet committed an entry of its own term. Another node may hold a
     * configuration from an earlier term, unknown to this leader. That configuration could still be
     * committed (Ongaro's July 2015 correction to dissertation 4.1).
     */
    NO_OWN_COMMIT,
    /** Another change is uncommitted or still in its joint phase. */
    IN_PROGRESS,
    /**
     * A node that would become a voter has not yet stored the current configuration. A node votes
     * only after its own log lists it as a member, and a later election might need its vote.
     */
    LEARNER_LACKS_CONFIGURATION
}
