package io.raftd.kv.history;

import io.raftd.kv.command.MvccCommand;
import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Turns "keep the changes of the last ten minutes" into commands, which the leader writes to the
 * log so that all replicas drop the same changes. Older changes stay while they take less than an
 * eighth of the state limit, or 64 MiB if that is less.
 *
 * <p>From feature level 4 on, the leader names the oldest revision by time alone, and each node
 * fits its own disk. Below, it sets the limit of the {@link Ledger}, which every snapshot contains
 * and so must fit its disk. An earlier release may have to hold that much in its heap, so it is at
 * most that eighth plus half of what the state leaves unused.
 *
 * @param windowMs for how long changes are kept, if there is room
 */
public record HistoryPolicy(long windowMs) {
    public static final HistoryPolicy DEFAULT = new HistoryPolicy(600_000);

    /** A history that lack of room cuts shorter than this is worth a warning. */
    private static final long SHORT_MS = 60_000;

    /** Returns the command that is due, or null. {@code level} is the highest that it may need. */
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
        // A small history does no harm in a snapshot, and is no reason to raise the level. But it
        // may be small only because a single revision exceeds its limit.
        boolean outgrown = history.bytes() > least / 16 || nowMs < shortUntilMs(history);
        if (level >= Snapshot.SEPARATE_HISTORY_LEVEL && outgrown) {
            return new MvccCommand.TrimHistory(history.oldest());
        }
        // If a trim is allowed, keep the limit high, so that no large change is dropped before it.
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
     * Returns a limit that holds the changes from revision {@code recent} on, within the bounds.
     */
    private static long steppedLimit(Ledger ledger, long recent, long least, long most) {
        // The headroom takes the writes that arrive before a higher limit is applied.
        long wanted = Math.min(most, ledger.bytesFrom(recent) + least * 2 / 3);
        // The limit moves in steps, and falls one step later than it rises, so it does not flap.
        long step = Math.max(1, least / 4);
        long low = roundDown(wanted, least, step);
        long high = roundDown(wanted + step, least, step);
        return Math.max(low, Math.min(ledger.limit(), high));
    }

    /** Rounds down to {@code least} plus a whole number of steps. */
    private static long roundDown(long bytes, long least, long step) {
        return least + Math.max(0, bytes - least) / step * step;
    }

    /** Returns the revision to trim to, or 0. It moves in steps, so that the commands are few. */
    private static long oldestKept(History history, long recent, long least) {
        ChangeLog log = history.log;
        long wanted = Math.max(least, history.bytesFrom(recent));
        return history.bytes() <= wanted + least / 4
                ? 0
                : log.chunks().get(log.chunkAt(log.end() - wanted)).firstRevision;
    }

    /**
     * Returns the revision to trim to if the leader's disk holds less than the window, or 0. It
     * moves about once per window.
     */
    private long oldestEvicted(History history, long nowMs, long least) {
        Chunk gone = history.evicted();
        return gone != null
                        && gone.lastTimeMs <= nowMs - windowMs
                        && history.end() - gone.end >= least
                ? gone.lastRevision
                : 0;
    }

    /** Returns until which cluster time the history is too short for want of room, or 0. */
    public long shortUntilMs(History history) {
        return Math.max(0, history.squeezedMs() + Math.min(SHORT_MS, windowMs));
    }
}
