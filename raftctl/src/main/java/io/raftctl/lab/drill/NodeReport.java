package io.raftctl.lab.drill;

import io.raftd.names.NodeRole;

/**
 * The part of a node's status that is checked in failure drills.
 *
 * @param role leader, follower, candidate, precandidate, learner, or "waiting" for a joining node
 * @param votedFor the candidate that this node voted for in this term, or empty
 * @param leader the leader known to this node, or empty
 */
record NodeReport(
        String id,
        String role,
        long term,
        String votedFor,
        String leader,
        long lastIndex,
        long commitIndex,
        long appliedIndex) {
    boolean leads() {
        return NodeRole.LEADER.is(role);
    }

    /** Formats the status as one line of a drill's output. */
    String line() {
        String whom = leads() || leader.isEmpty() ? "" : " of " + leader;
        return id + ": " + role + whom + ", term " + term + ", last index " + lastIndex
                + ", committed " + commitIndex;
    }
}
