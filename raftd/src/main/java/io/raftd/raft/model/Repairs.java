package io.raftd.raft.model;

/**
 * How often the autopilot has replaced a node's disk or let the node rebuild its log. From the
 * third repair on, each must wait twice as long as the one before.
 *
 * @param lastMs the cluster time of the last repair
 */
public record Repairs(String node, int count, long lastMs) {
    private static final int WITHOUT_PAUSE = 2;
    private static final long FIRST_PAUSE_MS = 30_000;

    /** The pause is about a year by then. */
    private static final int MAX_COUNT = 22;

    /** A node that lasts for a day beyond its pause starts again from zero. */
    private static final long FORGOTTEN_AFTER_MS = 24 * 3_600_000;

    /** Returns the least time between the last repair and the next. */
    public long pauseMs() {
        return count < WITHOUT_PAUSE ? 0 : FIRST_PAUSE_MS << count - WITHOUT_PAUSE;
    }

    /** Returns how much of that is left. */
    public long remainingMs(long nowMs) {
        return Math.max(0, Math.min(pauseMs(), lastMs + pauseMs() - nowMs));
    }

    /** Counts one more repair. */
    public Repairs another(long nowMs) {
        boolean forgotten = nowMs - lastMs > pauseMs() + FORGOTTEN_AFTER_MS;
        return new Repairs(node, forgotten ? 1 : Math.min(MAX_COUNT, count + 1), nowMs);
    }
}
