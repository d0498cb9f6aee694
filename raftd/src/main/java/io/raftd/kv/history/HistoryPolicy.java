package io.raftd.kv.history;

import io.raftd.kv.command.MvccCommand;
import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the history of changes the cluster keeps. It turns "keep the changes of the
 * last ten minutes" into commands, which the leader writes to the log so that all replicas drop the
 * same changes. Older changes stay too while the history is below a minimum size: 64 MiB, or an
 * eighth of the size limit of the <i>state</i> (all keys, values, leases and sessions) if that is
 * less.
 *
 * <p>The commands depend on the cluster's <i>feature level</i>, the version of the data formats and
 * commands that all members have agreed to use. From level 4 on, the leader sends <i>trim</i>
 * commands, which name the oldest revision to keep. A node whose disk cannot hold that much drops
 * more by itself.
 *
 * <p>Below level 4, every snapshot contains the changes, so all nodes must keep the same ones. The
 * leader then sets a limit in bytes, which each replica enforces with its {@link Ledger}, a
 * replicated list of the sizes of the revisions. That limit must fit the leader's disk. A node of
 * an earlier release may keep the whole history in its heap, so the limit is also at most an eighth
 * of the state's limit plus half of what the state leaves unused.
 *
 * @param windowMs for how long changes are kept, if there is enough space
 */
public record HistoryPolicy(long windowMs) {
    public static final HistoryPolicy DEFAULT = new HistoryPolicy(600_000);

    /** If a lack of space makes the history cover less than this time, the node warns. */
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
        // The first trim raises the cluster to level 4, which is not worth it while the history is
        // small enough to be part of every snapshot. The history's size alone does not show that it
        // has outgrown them, because one huge revision can exceed the size limit and leave it
        // almost empty. So it also counts as outgrown if the limit has just dropped recent changes.
        boolean outgrown = history.bytes() > least / 16 || nowMs < shortUntilMs(history);
        if (level >= Snapshot.SEPARATE_HISTORY_LEVEL && outgrown) {
            return new MvccCommand.TrimHistory(history.oldest());
        }
        // If the level allows a trim, keep the limit at 64 MiB until the first trim. A lower limit
        // could drop a large change before that trim is applied and ends the limit.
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
     * Returns a size limit that is high enough for the changes from revision {@code recent} on, but
     * stays between about {@code least} and {@code most} bytes.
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
     * Returns the oldest revision to keep, or 0 if no trim is due. The history keeps the changes
     * from revision {@code recent} on, and at least {@code least} bytes. A trim is due only once
     * the history exceeds that size by a quarter of {@code least}, so that the commands are few.
     */
    private static long oldestKept(History history, long recent, long least) {
        ChangeLog log = history.log;
        long wanted = Math.max(least, history.bytesFrom(recent));
        return history.bytes() <= wanted + least / 4
                ? 0
                : log.chunks().get(log.chunkAt(log.end() - wanted)).firstRevision;
    }

    /**
     * Returns the oldest revision to keep if the leader has already dropped changes for lack of
     * space, or 0 if no trim is due for that reason. {@link #oldestKept} sees only the changes that
     * the leader still has. If its disk holds less than the window, that method would never trim,
     * and nodes with larger disks would keep ever more. So this method returns the revision of a
     * dropped change once that change is older than {@link #windowMs}. That happens about once per
     * window.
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
     * Returns the cluster time until which the history counts as too short, because a lack of space
     * has dropped changes that were less than {@link #SHORT_MS} old (or {@link #windowMs}, if that
     * is less). If the history is long enough, the result is in the past or 0.
     */
    public long shortUntilMs(History history) {
        return Math.max(0, history.squeezedMs() + Math.min(SHORT_MS, windowMs));
    }
}
