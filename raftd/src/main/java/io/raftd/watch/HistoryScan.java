package io.raftd.watch;

import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.work.Quota;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One look at some revisions on behalf of many watches. It finds the first and the last change in
 * each watched range, so that a watch reads only between these two, and not at all if its keys were
 * quiet.
 */
final class HistoryScan {
    /** The last revision to scan. */
    final long through;

    private final WatchIndex index;
    private final Map<WatchedRange, Span> spans = new LinkedHashMap<>();
    private final long gapBytes;
    private Position next;
    private long examined;

    /** {@code gapBytes} is the memory for the gaps of each {@link Span}. */
    HistoryScan(WatchIndex index, long from, long through, long gapBytes) {
        this.gapBytes = gapBytes;
        this.index = index;
        this.through = through;
        next = Position.startOf(from);
    }

    /** Continues until the quota is used up. Returns whether the scan is complete. */
    boolean advance(StoreReader history, Quota quota) {
        if (next.revision() < history.oldestRetained()) {
            // These revisions are gone, so any range may have changed in them.
            Position lost = next;
            Position end = Position.endOf(Math.min(through, history.oldestRetained() - 1));
            index.forAll(range -> found(range, lost, end));
            next = Position.startOf(history.oldestRetained());
        }
        ChangeCursor cursor = history.changes(next.revision(), next.index());
        while (cursor.advance(quota) && cursor.revision() <= through) {
            Position at = Position.of(cursor);
            if (quota.isUsedUp()) {

                return false;
            }
            examined++;
            int steps = index.forEach(cursor.key(), range -> found(range, at, at));
            quota.spend(Quota.KEY + (long) steps * Quota.KEY / 4);
            next = Position.behind(cursor);
        }
        return !cursor.isInterrupted() || next.revision() > through;
    }

    private void found(WatchedRange range, Position first, Position last) {
        spans.computeIfAbsent(range, unused -> new Span(first, examined, gapBytes))
                .extend(first, last, examined);
    }

    /** Returns the ranges that have changed. */
    Map<WatchedRange, Span> spans() {
        return spans;
    }
}
