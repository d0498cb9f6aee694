package io.raftd.kv.history;

import io.raftd.kv.command.MvccCommand;

import org.jspecify.annotations.Nullable;

/**
 * Decides how much history the cluster keeps. It turns "keep the changes of the last ten minutes"
 * into trims. Older changes stay too while the history is below a minimum size, which is 64 MiB or
 * an eighth of the state's size limit, whichever is less.
 *
 * @param windowMs for how long changes are kept, if there is enough space
 */
public record HistoryPolicy(long windowMs) {
    public static final HistoryPolicy DEFAULT = new HistoryPolicy(600_000);

    /**
     * The least time that the history should cover. If changes that are younger than this must be
     * dropped for lack of space, the history counts as too short ({@link #shortUntilMs}).
     */
    private static final long SHORT_MS = 60_000;

    /** Returns the trim that the leader should propose now, or null if none is needed. */
    public MvccCommand.@Nullable TrimHistory command(
            History history, long nowMs, long maxStateBytes) {
        long least = Math.clamp(maxStateBytes / 8, 1, MvccCommand.SMALL_HISTORY_BYTES);
        long recent = history.log.revisionAfter(nowMs - windowMs);
        long oldest =
                Math.max(oldestKept(history, recent, least), oldestEvicted(history, nowMs, least));
        return oldest > history.retention().oldest() ? new MvccCommand.TrimHistory(oldest) : null;
    }

    /**
     * Returns the revision to trim to, or 0. The history should have the changes from revision
     * {@code recent} on, but at least {@code least} bytes. To keep trims rare, one is due only once
     * the history exceeds that size by a quarter of {@code least}.
     */
    private static long oldestKept(History history, long recent, long least) {
        ChangeLog log = history.log;
        long wanted = Math.max(least, history.bytesFrom(recent));
        return history.bytes() <= wanted + least / 4
                ? 0
                : log.chunks().get(log.chunkAt(log.end() - wanted)).firstRevision;
    }

    /**
     * Returns the revision to trim to because the leader's own disk is too small, or 0.
     *
     * <p>Such a leader evicts changes before they are old enough for {@link #oldestKept}, so nodes
     * with larger disks would keep ever more. It therefore remembers one evicted chunk, and trims
     * to it once that is older than the window, and {@code least} bytes follow it.
     */
    private long oldestEvicted(History history, long nowMs, long least) {
        Chunk gone = history.retention().evicted();
        return gone != null
                        && gone.lastTimeMs <= nowMs - windowMs
                        && history.end() - gone.end >= least
                ? gone.lastRevision
                : 0;
    }

    /**
     * Returns the cluster time until which the history counts as too short, because it has evicted
     * a change that is younger than both {@link #SHORT_MS} and {@link #windowMs}.
     */
    public long shortUntilMs(History history) {
        return Math.max(0, history.retention().evictedMs() + Math.min(SHORT_MS, windowMs));
    }
}
