package io.raftd.watch;

import org.jspecify.annotations.Nullable;

/** An open watch: a range of keys, and the position in the history up to which it has delivered. */
public final class Watch {
    final WatchedRange range;
    final boolean previous;
    final WatchFeed feed;
    final Watcher watcher;

    /** The first change that may still have to be delivered. */
    Position next;

    State state = State.RESUMING;

    /** Whether the watcher has got a fragment of the revision at {@link #next}. */
    boolean withinRevision;

    /** Whether the watch has asked for a revision that was compacted already. */
    boolean refused;

    /** Whether the history went on without this watch, while its client did not read. */
    boolean overtaken;

    /** The proof that is in progress, if the history has dropped {@link #next}. */
    @Nullable
    GapProof proof;

    /** The revision up to which a scan of the past has searched for this watch, or 0. */
    private long pastThrough;

    /** Whether this scan has ended early, so that another one must search the rest. */
    private boolean scannedInPart;

    /** What this scan has found and the watch has yet to deliver, or null. */
    private @Nullable Span past;

    enum State {
        /** Starts in the past, and waits for a scan of the history. */
        RESUMING,
        /** Has delivered all changes that the scans have found. */
        IDLE,
        /** Has changes to deliver, and waits in its feed. */
        BEHIND,
        /** Waits until its watcher is done with a {@link LargeRevision}. */
        PAUSED,
        CLOSED
    }

    Watch(WatchedRange range, long from, boolean previous, WatchFeed feed, Watcher watcher) {
        this.range = range;
        this.next = Position.startOf(from);
        this.previous = previous;
        this.feed = feed;
        this.watcher = watcher;
    }

    /** Returns whether the watch has no changes left to deliver. */
    public boolean isCurrent() {
        return state == State.IDLE;
    }

    /** Takes the result of a scan of the past. */
    void scanned(HistoryScan scan, boolean inPart) {
        scannedInPart = inPart;
        past = scan.spans().get(range);
        pastThrough = scan.through;
    }

    /**
     * Returns whether {@link #readUpTo} has last reached a part of the past that no scan has seen.
     */
    boolean needsScan() {
        return scannedInPart && past == null;
    }

    /** Returns whether {@link #readUpTo} has last pointed into the scanned past. */
    boolean readsThePast() {
        return past != null;
    }

    /**
     * Returns the change up to which the watch has to read, or null if it has read everything.
     * Moves {@link #next} over revisions that are known to have no change for it.
     */
    @Nullable
    Position readUpTo() {
        if (past != null && !next.isAfter(past.last())) {
            next = past.skipGap(next);
            return past.endOfRun(next);
        }
        past = null;
        if (next.revision() <= pastThrough) {
            next = Position.startOf(pastThrough + 1);
        }
        Position last = range.lastChange;
        return last == null || next.isAfter(last) ? null : last;
    }
}
