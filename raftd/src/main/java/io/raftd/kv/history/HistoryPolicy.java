package io.raftd.kv.history;

import io.raftd.kv.command.MvccCommand;
import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the <i>history</i>, the record of recent changes to keys, the cluster keeps.
 * It turns "keep the changes of the last ten minutes" into commands, which the leader writes to the
 * Raft log so that all replicas drop the same changes. Older changes stay too while the history is
 * below a minimum size. That minimum is 64 MiB, or an eighth of the size limit of the <i>state</i>
 * (all keys, values, leases and sessions) if that is less.
 *
 * <p>The commands depend on the cluster's <i>feature level</i>, the version of the data formats and
 * commands that all members have agreed to use. From level 4 on, the leader sends <i>trim</i>
 * commands, which name the oldest revision to keep. A node whose disk cannot hold that much drops
 * more by itself.
 *
 * <p>Below level 4, every snapshot contains the changes, so all nodes must keep the same ones. The
 * leader then sets a size limit for the history in bytes. Each replica enforces it with its
 * {@link Ledger}, a replicated list of the sizes of the revisions. The leader chooses a limit that
 * fits its own disk. A node of an earlier release may keep the whole history in its heap. So the
 * history's limit is also at most an eighth of the state's limit, plus half of the bytes by which
 * the state is below its limit.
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

    /**
     * Returns the command that the leader should propose now, or null if none is needed.
     *
     * @param level the highest feature level that the command may require
     */
    public @Nullable MvccCommand command(
            History history, long nowMs, long stateBytes, long maxStateBytes, int level) {
        long least = Math.max(1, Math.min(maxStateBytes / 8, MvccCommand.SMALL_HISTORY_BYTES));
        long recent = history.log.revisionAfter(nowMs - windowMs);
        Ledger ledger = history.ledger();
        if (ledger == null) {
            long oldest = Math.max(
                    oldestKept(history, recent, least), oldestEvicted(history, nowMs, least));
            return oldest > history.oldest() ? new MvccCommand.TrimHistory(oldest) : null;
        }
        // The history still has a ledger, so it has never been trimmed. The first trim raises the
        // cluster to feature level 4, and from then on snapshots leave the changes out. That is
        // worthwhile only once the history is too large to be copied into every snapshot. A large
        // current size shows that, and so does a size limit that has just dropped recent changes.
        // The second test is needed because one huge revision can exceed the limit and so leave the
        // history almost empty.
        boolean outgrown = history.bytes() > least / 16 || nowMs < shortUntilMs(history);
        if (level >= Snapshot.SEPARATE_HISTORY_LEVEL && outgrown) {
            return new MvccCommand.TrimHistory(history.oldest());
        }
        // If the feature level allows trims, keep the size limit at 64 MiB until the first trim
        // abolishes it. With a lower limit, a large change could be dropped in the short time
        // before that trim is applied.
        long limit = level >= Snapshot.SEPARATE_HISTORY_LEVEL
                ? MvccCommand.SMALL_HISTORY_BYTES
                : steppedLimit(
                        ledger,
                        recent,
                        least,
                        maxStateBytes / 8 + Math.max(0, maxStateBytes - stateBytes) / 2);
        if (level < MvccCommand.LARGE_HISTORY_LEVEL) {
            limit = Math.min(limit, MvccCommand.SMALL_HISTORY_BYTES);
        }
        long disk = history.log.writer.allowance();
        if (limit > disk) {
            limit = ledger.limit() <= disk && ledger.limit() >= disk / 2
                    ? ledger.limit()
                    : disk / 4 * 3;
        }
        return limit == ledger.limit() ? null : new MvccCommand.LimitHistory(limit);
    }

    /**
     * Returns a size limit for the history that is high enough for the changes from revision
     * {@code recent} on. The result is at least {@code least} bytes, and exceeds {@code most} only
     * by one step of rounding, unless {@code least} is higher still.
     */
    private static long steppedLimit(Ledger ledger, long recent, long least, long most) {
        // Add headroom for the writes that arrive before the next raise of the limit is applied.
        long wanted = Math.min(most, ledger.bytesFrom(recent) + least * 2 / 3);
        // Change the limit only in whole steps, and lower it only once it is more than a step too
        // high. So small changes in the rate of writes do not cause a new command each time.
        long step = Math.max(1, least / 4);
        long low = roundDown(wanted, least, step);
        long high = roundDown(wanted + step, least, step);
        return Math.max(low, Math.min(ledger.limit(), high));
    }

    /** Rounds down to {@code least} plus a whole number of steps. */
    private static long roundDown(long bytes, long least, long step) {
        return least + Math.max(0, bytes - least) / step * step;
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
