package io.raftd.node.condition;

import io.raftd.raft.Message;

/**
 * Tracks how far a node's state is behind the cluster's commits.
 *
 * <p>A busy follower is always some entries behind, and entries differ in size. So this class
 * judges by time: a node has caught up if it has applied all that was committed a moment ago.
 */
public final class CommitLag {
    /** How far the state of a node that has caught up may be behind, in ns. */
    static final long TOLERANCE = 5_000_000_000L;

    private long committed;
    private long applied;

    /** The commit index at the time {@link #targetAt}, or -1 before the first leader is known. */
    private long target = -1;

    private long targetAt;

    /** The time, in ns, until which the node counts as caught up. */
    private long recentUntil;

    public CommitLag(long now) {
        recentUntil = now;
    }

    /** Learns the leader's commit index, which may be far beyond the end of this node's log. */
    public void received(Message message) {
        if (message instanceof Message.AppendEntries append) {
            committed = Math.max(committed, append.commit());
        } else if (message instanceof Message.InstallSnapshot install) {
            committed = Math.max(committed, install.snapshot().index());
        }
    }

    /** Records the node's own indexes at the end of a turn in which it knows a leader. */
    public void observe(long now, long commitIndex, long appliedIndex) {
        committed = Math.max(committed, commitIndex);
        applied = appliedIndex;
        if (applied >= target) {
            if (target >= 0) {
                recentUntil = targetAt + TOLERANCE;
            }
            target = committed;
            targetAt = now;
        }
    }

    /** Returns the number of committed entries that the node has not applied. */
    long entries() {
        return Math.max(0, committed - applied);
    }

    boolean isCaughtUp(long now) {
        return entries() == 0 || now - recentUntil < 0;
    }
}
