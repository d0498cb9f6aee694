package io.raftd.kv.history;

import io.raftd.kv.command.MvccCommand;

import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the <i>history</i>, the record of recent changes to keys, the cluster keeps.
 * It turns "keep the changes of the last ten minutes" into commands, which the leader writes to the
 * Raft log so that all replicas drop the same changes. Older changes stay too while the history is
 * below a minimum size. That minimum is 64 MiB, or an eighth of the size limit of the <i>state</i>
 * (all keys, values, leases and sessions) if that is less.
 *
 * <p>Each such <i>trim</i> names the oldest revision to keep. A node whose disk cannot hold that
 * much drops more by itself.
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
        return oldest > history.oldest() ? new MvccCommand.TrimHistory(oldest) : null;
    }

    /**
     * Returns the revision to which the history should be trimmed, or 0 if no trim is due. The
     * wanted size of the history is that of the changes from revision {@code recent} on, but at
     * least {@code least} bytes. To keep the number of trim commands low, a trim is due only once
     * the history exceeds the wanted size by a quarter of {@code least}.
     */
    private static long oldestKept(History history, long recent, long least) {
        ChangeLog log = history.log;
        long wanted = Math.max(least, history.bytesFrom(recent));
        return history.bytes() <= wanted + least / 4
                ? 0
                : log.chunks().get(log.chunkAt(log.end() - wanted)).firstRevision;
    }

    /**
     * Returns the revision to which the history should be trimmed because the leader's own disk is
     * too small, or 0 if no such trim is due.
     *
     * <p>If the leader has no space for the changes of a whole {@link #windowMs}, it drops them
     * early. {@link #oldestKept} sees only the changes that the leader still has, so it would never
     * find any that are old enough for a trim. Nodes with larger disks would then keep ever more.
     * So the leader remembers one change that it has dropped, and this method returns that change's
     * revision once the change is older than the window, and at least {@code least} bytes of
     * changes follow it. That happens about once per window.
     */
    private long oldestEvicted(History history, long nowMs, long least) {
        Chunk gone = history.evicted();
        return gone != null
                        && gone.lastTimeMs <= nowMs - windowMs
                        && history.end() - gone.end >= least
                ? gone.lastRevision
                : 0;
    }

    /**
     * Returns the time until which the history counts as too short, on the replicated clock that
     * all members share. The history is too short while it lacks a change that is less than
     * {@link #SHORT_MS} old (or {@link #windowMs}, if that is less), unless a client asked to drop
     * that change. If the history is long enough, the result is in the past or 0.
     */
    public long shortUntilMs(History history) {
        return Math.max(0, history.squeezedMs() + Math.min(SHORT_MS, windowMs));
    }
}
