package io.raftd.watch;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.StoreReader;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One look at some revisions on behalf of many watches. It finds the first and the last change in
 * each watched range, so that a watch reads only between these two, and not at all if its keys were
 * quiet.
 */
final class HistoryScan {
    /** A range is busy once the scan has found this many bytes of changes in it. */
    private static final long BUSY_BYTES = 1 << 20;

    /** The last revision to scan. It moves back if the scan {@link #endOnceBusy ends early}. */
    long through;

    private final WatchIndex index;
    private final Map<WatchedRange, Span> spans = new LinkedHashMap<>();
    private final long gapBytes;
    private Position next;
    private long examined;

    /**
     * How many ranges have yet to prove busy before the scan ends early, or -1 if it never does.
     */
    private int quietRanges = -1;

    /** {@code gapBytes} is the memory for the gaps of each {@link Span}. */
    HistoryScan(WatchIndex index, long from, long through, long gapBytes) {
        this.gapBytes = gapBytes;
        this.index = index;
        this.through = through;
        next = Position.startOf(from);
    }

    /**
     * Lets the scan end with the revision in which the last of its ranges becomes busy. A client
     * that reads slowly opens its watch again and again, and must not cause a whole scan each time.
     */
    void endOnceBusy(int ranges) {
        quietRanges = ranges;
    }

    /** Continues until the budget is used up. Returns whether the scan is complete. */
    boolean advance(StoreReader history, WorkBudget budget) {
        if (next.revision() < history.oldestRetained()) {
            // These revisions are gone, so any range may have changed in them.
            Position lost = next;
            Position end = Position.endOf(Math.min(through, history.oldestRetained() - 1));
            index.forAll(range -> found(range, lost, end));
            next = Position.startOf(history.oldestRetained());
        }
        ChangeCursor cursor = history.changes(next.revision(), next.index(), null);
        while (cursor.advance(budget) && cursor.revision() <= through) {
            Position at = Position.of(cursor);
            if (budget.isUsedUp()) {
                return false;
            }
            examined++;
            int steps = index.forEach(cursor.key(), range -> {
                if (found(range, at, at).reaches(BUSY_BYTES, cursor.bytes())
                        && --quietRanges == 0) {
                    through = at.revision();
                }
            });
            budget.spend(WorkBudget.KEY + (long) steps * WorkBudget.KEY / 4);
            next = Position.behind(cursor);
        }
        return !cursor.isInterrupted() || next.revision() > through;
    }

    private Span found(WatchedRange range, Position first, Position last) {
        Span span = spans.computeIfAbsent(range, _ -> new Span(first, examined, gapBytes));
        span.extend(first, last, examined);
        return span;
    }

    /** Returns the ranges that have changed. */
    Map<WatchedRange, Span> spans() {
        return spans;
    }
}
