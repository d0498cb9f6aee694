package io.raftd.node;

/**
 * The thresholds for automatic snapshots. A node counts the entries that it has applied since its
 * last snapshot. It takes a new snapshot when either threshold is reached.
 *
 * <p>Once a snapshot is larger than 256 MiB, both thresholds grow in proportion to its size.
 * Writing snapshots thus stays a fixed share of the work. On a small disk, {@link DiskPressure}
 * asks for a snapshot earlier. So does a quiet node, because a restart and a new member then have
 * less log to apply.
 *
 * @param logBytes the threshold for the total size of those entries
 * @param entries the threshold for the number of those entries
 */
public record SnapshotPolicy(long logBytes, long entries) {
    public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(256L << 20, 1_000_000);

    private static final long LARGE_SNAPSHOT_BYTES = 256L << 20;
    private static final long MIN_KEPT_BYTES = 8L << 20;

    /** A quiet node takes a snapshot at this fraction of the thresholds. */
    private static final int QUIET_DIVISOR = 4;

    public SnapshotPolicy {
        if (logBytes < 1 || entries < 1) {
            throw new IllegalArgumentException(
                    "both snapshot thresholds must be positive, but they are " + logBytes
                            + " bytes and " + entries + " entries");
        }
    }

    /** Returns whether a snapshot is due after the given entries since the newest snapshot. */
    public boolean isDue(long appliedEntries, long appliedBytes, long snapshotBytes) {
        double stretch = stretch(snapshotBytes);
        return appliedEntries >= entries * stretch || appliedBytes >= logBytes * stretch;
    }

    /**
     * Returns whether a quiet node should take a snapshot before it is due. A log that is short by
     * the default thresholds is quick to apply, whatever this policy says.
     */
    boolean isWorthwhile(long appliedEntries, long appliedBytes, long snapshotBytes) {
        long scaledEntries = appliedEntries * QUIET_DIVISOR;
        long scaledBytes = appliedBytes * QUIET_DIVISOR;
        return isDue(scaledEntries, scaledBytes, snapshotBytes)
                && DEFAULT.isDue(scaledEntries, scaledBytes, snapshotBytes);
    }

    /** Returns how much of the log before a snapshot is worth keeping for lagging followers. */
    long keptBytes(long snapshotBytes) {
        return Math.max(MIN_KEPT_BYTES, (long) (logBytes * stretch(snapshotBytes) / 8));
    }

    private static double stretch(long snapshotBytes) {
        return Math.max(1, (double) snapshotBytes / LARGE_SNAPSHOT_BYTES);
    }
}
