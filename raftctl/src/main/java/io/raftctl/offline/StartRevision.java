package io.raftctl.offline;

import io.raftd.kv.KeyValueStore;
import io.raftd.protocol.ErrorCode;

import org.jspecify.annotations.Nullable;

/**
 * Chooses the revision at which saved keys continue in another cluster.
 *
 * <p>Revisions are lock tokens, so they must exceed those of every cluster that has had these keys,
 * and nothing records those clusters. The revision is therefore the time in microseconds. No
 * cluster writes that fast, so each of the earlier ones is still below it.
 */
public final class StartRevision {
    /** The least distance from the saved revision if the clock is behind. */
    public static final long MARGIN = KeyValueStore.SKIPPED_REVISIONS;

    /** Many JSON parsers round the numbers from here on. */
    public static final long LIMIT = 1L << 53;

    /** A later time counts as this one, in the year 2191, which leaves space below the limit. */
    private static final long LATEST_MS = 7_000_000_000_000L;

    private StartRevision() {}

    /**
     * Returns the revision.
     *
     * @param savedAtMs the time of the last saved write
     * @param bump the least distance from {@code saved} that the operator demands, or null
     */
    public static long of(long saved, long savedAtMs, @Nullable Long bump, long nowMs) {
        long clock = Math.max(0, Math.min(nowMs, LATEST_MS)) * 1000;
        if (bump != null) {
            return Math.max(clock, saved + bump);
        }
        // A needless margin would run ahead of the clock, and so of the next restore.
        boolean behind = clock <= Math.max(saved, MARGIN) || nowMs < savedAtMs;
        return behind ? Math.max(clock, saved + MARGIN) : clock;
    }

    /** Returns the revision for a backup that is restored now. */
    public static long of(SnapshotFile.Contents backup, @Nullable Long bump) {
        long start = of(backup.revision(), backup.timeMs(), bump, System.currentTimeMillis());
        if (bump != null && start >= LIMIT) {
            throw new DirectoryException(
                    ErrorCode.USAGE,
                    "--bump-revision " + bump + " leads to revision " + start + ", beyond 2^53",
                    "give a smaller number, or omit --bump-revision");
        }
        return start;
    }
}
