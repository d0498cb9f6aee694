package io.raftctl.storage.files;

import io.raftctl.storage.DirectoryException;
import io.raftd.kv.KeyValueStore;
import io.raftd.protocol.ErrorCode;

import org.jspecify.annotations.Nullable;

/**
 * Chooses the revision at which saved keys continue in another cluster.
 *
 * <p>Revisions are lock tokens, so they must exceed those of every cluster that has had these keys,
 * and nothing records those clusters. The revision therefore comes from the clock, and grows by 100
 * in a millisecond. No cluster keeps writing that fast, so each of the earlier ones is still below
 * it. Counted from 2026, it has at most 14 digits for 31 years, which is all that Lua's cjson
 * writes.
 */
public final class StartRevision {
    /** The least distance from the saved revision if the clock is behind. */
    public static final long MARGIN = KeyValueStore.SKIPPED_REVISIONS;

    /** Many JSON parsers round the numbers from here on. */
    public static final long LIMIT = 1L << 53;

    /** The least revision with 15 digits. */
    private static final long LONG_REVISION = 100_000_000_000_000L;

    /** The start of 2026. */
    private static final long EPOCH_MS = 1_767_225_600_000L;

    private static final long PER_MS = 100;

    /** A later time counts as this one, in 2057, which leaves space below 15 digits. */
    private static final long LATEST_MS = EPOCH_MS + 980_000_000_000L;

    private StartRevision() {}

    /**
     * Returns the revision.
     *
     * @param savedAtMs the time of the last saved write
     * @param bump the least distance from {@code saved} that the operator demands, or null
     */
    public static long of(long saved, long savedAtMs, @Nullable Long bump, long nowMs) {
        long timeMs = Math.clamp(nowMs, 0, LATEST_MS);
        // Release 2.0.0 took the time in microseconds, so other clusters with such keys may be
        // there.
        long clock = saved >= LONG_REVISION ? timeMs * 1000 : (timeMs - EPOCH_MS) * PER_MS;
        if (bump != null) {
            return Math.max(clock, saved + bump);
        }
        // A needless margin would run ahead of the clock, and so of the next restore.
        boolean behind = clock <= Math.max(saved, MARGIN) || nowMs < savedAtMs;
        return behind ? Math.max(clock, saved + MARGIN) : clock;
    }

    /** Returns the revision for a backup that is restored at this time. */
    public static long of(SnapshotFile.Contents backup, @Nullable Long bump, long nowMs) {
        long start = of(backup.revision(), backup.timeMs(), bump, nowMs);
        if (bump != null && start >= LIMIT) {
            throw new DirectoryException(
                    ErrorCode.USAGE,
                    "--bump-revision " + bump + " is too large: it would result in revision "
                            + start + ", but revisions must stay below 2^53",
                    "use a smaller number, or omit --bump-revision");
        }
        return start;
    }
}
