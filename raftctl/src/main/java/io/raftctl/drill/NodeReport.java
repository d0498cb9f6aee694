package io.raftctl.drill;

/**
 * The part of a node's status that drills check.
 *
 * @param role leader, follower, candidate, precandidate, learner, or "waiting" for a joining node
 * @param votedFor the node it voted for in this term, or empty
 * @param leader the leader it knows, or empty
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
        return role.equals("leader");
    }

    /** Formats the status as one line of evidence. */
    String line() {
        String whom = leads() || leader.isEmpty() ? "" : " of " + leader;
        return id + ": " + role + whom + ", term " + term + ", log to " + lastIndex + ", committed "
                + commitIndex;
    }
}
