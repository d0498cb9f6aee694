package io.raftd.raft.model;

/**
 * The parameters of a read lease, which lets a leader serve reads without contacting a quorum each
 * time (Raft dissertation 6.4.1).
 *
 * <p>A voter that hears from the leader refuses to elect another leader for {@code durationMs},
 * even if the connection breaks. Once a quorum has answered a heartbeat, no other leader can
 * therefore arise within {@code durationMs} of that heartbeat. To allow for clock drift, the leader
 * uses the lease for less than {@code durationMs}.
 *
 * <p>Read leases are the only feature whose safety depends on clocks. Reads can be stale if the
 * leader's machine is suspended and its monotonic clock stops.
 *
 * @param durationMs the length of the lease, from {@link #MIN_MS} to {@link #MAX_MS}
 * @param maxDriftPpm how much faster one node's monotonic clock may run than another's, in parts
 *     per million, from 1 to {@link #MAX_DRIFT_PPM}
 */
public record ReadLease(long durationMs, long maxDriftPpm) {
    public static final long MIN_MS = 10;
    public static final long MAX_MS = 600_000;
    public static final long MAX_DRIFT_PPM = 10_000_000;

    private static final long MILLION = 1_000_000;

    public ReadLease {
        if (durationMs < MIN_MS || durationMs > MAX_MS) {
            throw new IllegalArgumentException("a read lease of " + durationMs
                    + " ms is outside the valid range " + MIN_MS + " ms to " + MAX_MS + " ms");
        }
        if (maxDriftPpm < 1 || maxDriftPpm > MAX_DRIFT_PPM) {
            throw new IllegalArgumentException("a clock drift of " + maxDriftPpm
                    + " ppm is outside the valid range 1 to " + MAX_DRIFT_PPM);
        }
    }

    /** Returns how long a voter refuses to elect another leader, in ns. */
    public long promised() {
        return durationMs * 1_000_000;
    }

    /**
     * Returns how long the leader may rely on the lease, in ns. This is shorter than
     * {@link #promised}, because the leader's clock may run slow.
     */
    public long trusted() {
        return durationMs * 1_000_000 / (MILLION + maxDriftPpm) * MILLION;
    }
}
