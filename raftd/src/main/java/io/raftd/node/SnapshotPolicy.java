package io.raftd.node;

/**
 * The thresholds for automatic snapshots. A node takes a snapshot when the entries applied since
 * the last snapshot reach either threshold.
 *
 * @param logBytes the total size of those entries
 * @param entries the number of those entries
 */
public record SnapshotPolicy(long logBytes, long entries) {
    public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(256L << 20, 1_000_000);

    public SnapshotPolicy {
        if (logBytes < 1 || entries < 1) {
            throw new IllegalArgumentException("a snapshot every " + logBytes + " bytes or "
                    + entries + " entries: both must be above 0");
        }
    }
}
