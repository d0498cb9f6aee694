package io.raftd.node;

import io.raftd.raft.model.Message;

/**
 * Tracks how far a node lags in applying the entries that the cluster has committed.
 *
 * <p>A number of entries is a poor measure of this lag, because a busy follower always lags by some
 * entries and entries differ in size. This class therefore measures the lag in time. A node has
 * caught up if it has applied every entry that was committed a few seconds ago.
 */
public final class CommitLag {
    /** The largest lag at which a node still counts as caught up, in ns. */
    static final long TOLERANCE = 5_000_000_000L;

    private long committed;
    private long applied;

    /**
     * The index up to which the node must apply entries to stay caught up. This was the commit
     * index at the time {@link #targetAt}. The value is -1 until the node first knows a leader.
     */
    private long target = -1;

    private long targetAt;

    /** The time, in ns, until which the node counts as caught up. */
    private long recentUntil;

    public CommitLag(long now) {
        recentUntil = now;
    }

    /**
     * Takes the leader's commit index from a message. That index may be far beyond the end of this
     * node's log.
     */
    public void received(Message message) {
        if (message instanceof Message.AppendEntries append) {
            committed = Math.max(committed, append.commit());
        } else if (message instanceof Message.InstallSnapshot install) {
            committed = Math.max(committed, install.snapshot().index());
        }
    }

    /**
     * Records the node's own commit index and applied index. The node calls this after each
     * iteration of its event loop, provided that it knows a leader.
     */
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

    /** Returns {@link #entries}, or 0 if the node has caught up. */
    long overdueEntries(long now) {
        return isCaughtUp(now) ? 0 : entries();
    }

    boolean isCaughtUp(long now) {
        return entries() == 0 || now - recentUntil < 0;
    }
}
