package io.raftd.node;

/**
 * The thresholds for automatic snapshots. A node counts the entries that it has applied since its
 * last snapshot. It takes a new snapshot when either threshold is reached.
 *
 * @param logBytes the threshold for the total size of those entries
 * @param entries the threshold for the number of those entries
 */
public record SnapshotPolicy(long logBytes, long entries) {
    public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(256L << 20, 1_000_000);

    public SnapshotPolicy {
        if (logBytes < 1 || entries < 1) {
            throw new IllegalArgumentException(
                    "both snapshot thresholds must be positive, but they are " + logBytes
                            + " bytes and " + entries + " entries");
        }
    }
}
