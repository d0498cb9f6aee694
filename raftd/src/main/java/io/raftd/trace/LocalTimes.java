package io.raftd.trace;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when this node queued, fsynced and applied its latest batches of log entries, for
 * tracing writes. Only {@link #fsynced} runs outside the event loop.
 */
final class LocalTimes {
    private static final int START = 0;
    private static final int END = 1;

    private final BatchRing queues = new BatchRing(2);
    private final BatchRing fsyncs = new BatchRing(2);
    private final BatchRing applies = new BatchRing(2);
    private long applied;
    private long latestWrite;

    // The disk thread passes the times of one fsync to the event loop in these fields. It writes
    // the volatile field last. One set of fields is enough, because the event loop collects the
    // values before it starts the next disk job.
    private long fsyncStart;
    private long fsyncEnd;
    private long fsyncFirst;
    private volatile long fsyncLast;

    /** The start and the end of one step for the entries from {@code first} to {@code last}. */
    record Span(long first, long last, long start, long end) {}

    void appended(long first, long last, long arrivedAt, long now) {
        add(queues, first, last, arrivedAt, now);
    }

    void fsynced(long first, long last, long start, long end) {
        fsyncStart = start;
        fsyncEnd = end;
        fsyncFirst = first;
        fsyncLast = last;
    }

    /**
     * Collects the times of a finished fsync from the disk thread. Call this in every iteration of
     * the event loop.
     */
    void collectFsync() {
        long last = fsyncLast;
        if (last != 0) {
            add(fsyncs, fsyncFirst, last, fsyncStart, fsyncEnd);
            fsyncLast = 0;
        }
    }

    void applied(long first, long last, long start, long end) {
        applied = last;
        add(applies, first, last, start, end);
        if (queues.find(last) != BatchRing.NONE) {
            latestWrite = last;
        }
    }

    private void add(BatchRing ring, long first, long last, long start, long end) {
        long row = ring.add(first, last, applied);
        ring.set(row, START, start);
        ring.set(row, END, end);
    }

    long appliedIndex() {
        return applied;
    }

    /** Returns the index of the latest applied write whose times were recorded. */
    long latestWrite() {
        return latestWrite;
    }

    /**
     * Returns the first index from {@code first} to {@code last} whose arrival was recorded, or 0.
     */
    long oldestWrite(long first, long last) {
        long row = queues.findAny(first, last);
        return row == BatchRing.NONE ? 0 : Math.max(first, queues.first(row));
    }

    /** Counts the entries from {@code first} to {@code last} that arrived before {@code time}. */
    long countArrivedBefore(long first, long last, long time) {
        long count = 0;
        long row = queues.findAny(first, last);
        while (row != BatchRing.NONE && queues.get(row, START) < time) {
            count += Math.min(last, queues.last(row)) - Math.max(first, queues.first(row)) + 1;
            row = queues.findAny(queues.last(row) + 1, last);
        }
        return count;
    }

    /**
     * For each batch that ends between the two indexes, reports how long ago it was appended, in
     * ns.
     */
    void reportAges(long first, long last, long now, LongConsumer ages) {
        long row = queues.findAny(first, last);
        while (row != BatchRing.NONE && queues.last(row) <= last) {
            ages.accept(1000 * (now - queues.get(row, END)));
            row = queues.findAny(queues.last(row) + 1, last);
        }
    }

    /**
     * Describes the fsync that made the index durable, or returns null if its times are unknown.
     */
    @Nullable
    FollowerTimes report(long index, long now) {
        long fsync = fsyncs.find(index);
        long queue = fsync == BatchRing.NONE ? fsync : queues.find(fsyncs.first(fsync));
        if (queue == BatchRing.NONE) {
            return null;
        }
        long start = fsyncs.get(fsync, START);
        long end = fsyncs.get(fsync, END);
        return new FollowerTimes(
                fsyncs.first(fsync), start - queues.get(queue, START), end - start, now - end);
    }

    @Nullable
    Span queue(long index) {
        return span(queues, index);
    }

    @Nullable
    Span fsync(long index) {
        return span(fsyncs, index);
    }

    @Nullable
    Span apply(long index) {
        return span(applies, index);
    }

    private static @Nullable Span span(BatchRing ring, long index) {
        long row = ring.find(index);
        return row == BatchRing.NONE
                ? null
                : new Span(
                        ring.first(row), ring.last(row), ring.get(row, START), ring.get(row, END));
    }

    void clear() {
        queues.clear();
        fsyncs.clear();
        applies.clear();
    }
}
