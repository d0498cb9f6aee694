package io.raftd.raft;

/**
 * A replica's estimate of cluster time, the clock with which leaders stamp log entries. Cluster
 * time never goes backwards.
 *
 * <p>The estimate advances for at most one election timeout after the last contact with a leader.
 * It then stands still, so that client sessions do not expire while the cluster is unavailable.
 *
 * @param ms the cluster time at {@code updatedAt}
 * @param updatedAt the local monotonic time of the last update, in ns
 * @param electionTimeout the election timeout, in ns
 */
record ClusterTime(long ms, long updatedAt, long electionTimeout) {
    /** Returns the cluster time in ms at the local time {@code now}, which is in ns. */
    long at(long now) {
        return ms + Math.min(now - updatedAt, electionTimeout) / 1_000_000;
    }

    /**
     * Returns an updated estimate, given that a leader reported the cluster time {@code leaderMs}
     * at the local time {@code now}.
     */
    ClusterTime updated(long leaderMs, long now) {
        return new ClusterTime(Math.max(at(now), leaderMs), now, electionTimeout);
    }
}
