package io.raftd.watch;

import java.util.Arrays;

/**
 * A part of the history outside of which a range has not changed. It may also know some long gaps
 * between its changes, so that a watch on quiet keys need not read all files in between.
 */
final class Span {
    /** A gap has at least this many changes to other keys. */
    private static final int GAP = 64;

    private static final int MAX_GAP_BYTES = 4096;
    private static final long[] NO_GAPS = {};

    final Position first;
    private final int maxBounds;
    private Position last;
    private long lastCount;
    private long bytes;

    /** For each gap, the revisions of the changes before and after it. */
    private long[] bounds = NO_GAPS;

    /** {@code count} numbers all changes of a scan. {@code gapBytes} is the memory for gaps. */
    Span(Position first, long count, long gapBytes) {
        this.first = first;
        last = first;
        lastCount = count;
        maxBounds = (int) Math.min(MAX_GAP_BYTES, gapBytes) / Long.BYTES;
    }

    Position last() {
        return last;
    }

    /** Adds a stretch in which the range has changed, or may have. */
    void extend(Position from, Position to, long count) {
        if (count - lastCount > GAP
                && from.revision() > last.revision()
                && bounds.length + 2 <= maxBounds) {
            bounds = Arrays.copyOf(bounds, bounds.length + 2);
            bounds[bounds.length - 2] = last.revision();
            bounds[bounds.length - 1] = from.revision();
        }
        last = to;
        lastCount = count;
    }

    /** Counts the size of a change, and returns whether that takes the sum to a limit. */
    boolean reaches(long limit, long more) {
        bytes += more;
        return bytes >= limit && bytes - more < limit;
    }

    /** Returns the first place from {@code next} on at which the range may have changed. */
    Position skipGap(Position next) {
        int gap = gapAfter(next);
        return next.atLeast(gap == 0 ? first : Position.startOf(bounds[gap - 1]));
    }

    /** Returns where the next gap begins, or the last change. */
    Position endOfRun(Position next) {
        int gap = gapAfter(next);
        return gap == bounds.length ? last : Position.endOf(bounds[gap]);
    }

    private int gapAfter(Position next) {
        int gap = 0;
        while (gap < bounds.length && bounds[gap] < next.revision()) {
            gap += 2;
        }
        return gap;
    }
}
