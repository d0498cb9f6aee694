package io.raftd.kv.mvcc;

import io.raftd.kv.command.MvccCommand;

/**
 * Turns "keep the changes of the last ten minutes" into the history's limit in bytes. The leader
 * asks for that limit and writes it to the log, so all replicas drop the same changes.
 *
 * <p>The limit is never below an eighth of the state limit, or 64 MiB if that is less. It follows
 * the size of the recent changes up to that eighth plus half of the memory that the state leaves
 * unused. State and history together thus stay within 9/8 of the state limit.
 *
 * @param windowMs for how long changes are kept, if memory allows
 */
public record HistoryPolicy(long windowMs) {
    public static final HistoryPolicy DEFAULT = new HistoryPolicy(600_000);

    /** The feature level that a limit above {@link History#INITIAL_LIMIT} needs. */
    public static final int LARGE_LEVEL = MvccCommand.LARGE_HISTORY_LEVEL;

    /** A history that memory cuts shorter than this is worth a warning. */
    private static final long SHORT_MS = 60_000;

    /** Returns the limit that a history should have, which usually is the one that it has. */
    public long limit(History history, long nowMs, long stateBytes, long maxStateBytes, int level) {
        long least = Math.max(1, Math.min(maxStateBytes / 8, History.INITIAL_LIMIT));
        long most = maxStateBytes / 8 + Math.max(0, maxStateBytes - stateBytes) / 2;
        long highest = level < LARGE_LEVEL ? History.INITIAL_LIMIT : Long.MAX_VALUE;
        // The headroom takes the writes that arrive before a higher limit is applied.
        long wanted = history.bytesSince(nowMs - windowMs) + least * 2 / 3;
        // The limit moves in steps, and falls one step later than it rises, so it does not flap.
        long step = Math.max(1, least / 4);
        long low = roundDown(Math.min(wanted, most), least, step);
        long high = roundDown(Math.min(wanted, most) + step, least, step);
        return Math.min(highest, Math.max(low, Math.min(history.limit(), high)));
    }

    /** Rounds down to {@code least} plus a whole number of steps. */
    private static long roundDown(long bytes, long least, long step) {
        return least + Math.max(0, bytes - least) / step * step;
    }

    /** Returns until which cluster time the history is too short for want of memory, or 0. */
    public long shortUntilMs(History history) {
        return Math.max(0, history.trimmedMs() + Math.min(SHORT_MS, windowMs));
    }
}
