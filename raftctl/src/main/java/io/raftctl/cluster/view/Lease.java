package io.raftctl.cluster.view;

/**
 * The settings of the read lease, which lets a leader answer reads without asking a quorum.
 *
 * @param durationMs how long voters refuse to elect a new leader after hearing from the current
 *     leader
 * @param maxDriftPpm the maximum difference between clock rates, in parts per million
 */
public record Lease(long durationMs, long maxDriftPpm) {
    private static final long MILLION = 1_000_000;

    /** Converts a lease from its wire format. */
    public static Lease of(io.raftd.protocol.wire.Lease wire) {
        return new Lease(wire.getDurationMs(), wire.getMaxDriftPpm());
    }

    /**
     * Returns how long the leader may answer reads alone after a quorum confirms its leadership.
     * This is {@code durationMs}, shortened to allow for the maximum clock drift.
     */
    public long trustedMs() {
        return durationMs * MILLION / (MILLION + maxDriftPpm);
    }
}
