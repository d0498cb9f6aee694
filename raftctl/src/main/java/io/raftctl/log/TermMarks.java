package io.raftctl.log;

import io.raftctl.log.RecentEntries.Line;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first and the last entry of each term in one node's log. It bisects, the newest term
 * first and a little in each poll. Once it knows the terms, it reads nothing until a new one
 * begins.
 *
 * <p>A mark outlasts compaction, so that a fork stays visible when one side takes a snapshot.
 */
final class TermMarks {
    static final int MAX_MARKS = 64;
    static final int READS_PER_POLL = 32;
    private static final long BYTES_PER_POLL = 256 << 10;
    private static final long NANOS_PER_POLL = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int POLLS_AFTER_FAILURE = 30;

    private final NavigableMap<Long, Line> marks = new TreeMap<>();
    private long committed;
    private int pause;

    /**
     * Takes the log's current tail, and returns the marks before it.
     *
     * @param read reads the entry at an index, if it can
     */
    List<Line> update(
            List<Line> tail, long firstIndex, long commitIndex, LongFunction<Optional<Line>> read) {
        if (tail.isEmpty() || !isContinuedBy(tail.getLast())) {
            marks.tailMap(committed, false).clear();
        }
        committed = commitIndex;
        if (tail.isEmpty()) {
            return List.copyOf(marks.values());
        }
        marks.tailMap(tail.getFirst().index()).clear();
        tail.forEach(this::add);
        if (pause > 0) {
            pause--;
        } else {
            search(firstIndex, read);
        }
        return List.copyOf(marks.headMap(tail.getFirst().index()).values());
    }

    /** A log that still ends in the same term has replaced none of its entries. */
    private boolean isContinuedBy(Line end) {
        return !marks.isEmpty() && marks.lastEntry().getValue().term() == end.term();
    }

    private void search(long firstIndex, LongFunction<Optional<Line>> read) {
        long begin = System.nanoTime();
        long bytes = 0;
        for (int i = 0; i < READS_PER_POLL && bytes < BYTES_PER_POLL; i++) {
            long index = nextToRead(firstIndex);
            if (index == 0 || System.nanoTime() - begin > NANOS_PER_POLL) {
                return;
            }
            Optional<Line> line = read.apply(index);
            if (line.isEmpty()) {
                pause = POLLS_AFTER_FAILURE;
                return;
            }
            bytes += line.get().sizeBytes();
            add(line.get());
        }
    }

    /** Returns an index in the newest stretch whose terms are unknown, or 0. */
    private long nextToRead(long firstIndex) {
        for (Line mark : marks.tailMap(firstIndex, false).descendingMap().values()) {
            Long lower = marks.lowerKey(mark.index());
            if (lower == null) {
                return marks.size() < MAX_MARKS ? firstIndex : 0;
            }
            if (lower + 1 < mark.index()
                    && marks.lowerEntry(mark.index()).getValue().term() != mark.term()) {
                return Math.max(firstIndex, lower + (mark.index() - lower) / 2);
            }
        }
        return 0;
    }

    private void add(Line line) {
        marks.put(line.index(), line);
        dropIfInsideTerm(marks.lowerKey(line.index()));
        dropIfInsideTerm(marks.higherKey(line.index()));
        if (marks.size() > MAX_MARKS) {
            marks.pollFirstEntry();
        }
    }

    private void dropIfInsideTerm(@Nullable Long index) {
        if (index != null
                && index > marks.firstKey()
                && index < marks.lastKey()
                && marks.lowerEntry(index).getValue().term()
                        == marks.higherEntry(index).getValue().term()) {
            marks.remove(index);
        }
    }
}
