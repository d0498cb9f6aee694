package io.raftctl.log;

import io.raftctl.log.ComparedLog.Fingerprint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Finds where several Raft logs agree and where they differ.
 *
 * <p>The comparison uses binary search, so it reads only a few entries. Binary search works because
 * each entry's checksum covers all earlier entries too. Two logs with the same checksum at an index
 * are therefore equal up to that index.
 */
final class LogComparison {
    /**
     * Consecutive entries of one term that are equal on a set of nodes.
     *
     * @param committed whether at least one of these nodes knows that the entries are committed
     * @param nodes the nodes that have the entries. All other nodes have different entries or no
     *     entries at these indexes.
     */
    record EntryRange(
            long firstIndex, long lastIndex, long term, boolean committed, List<String> nodes) {
        private boolean isContinuedBy(EntryRange next) {
            return next.firstIndex == lastIndex + 1
                    && next.term == term
                    && next.committed == committed
                    && next.nodes.equals(nodes);
        }
    }

    private final List<ComparedLog> logs;
    private final NavigableSet<Long> boundaries = new TreeSet<>();
    private final List<EntryRange> ranges = new ArrayList<>();
    private long firstDifference;
    private long divergesAt;

    LogComparison(List<ComparedLog> logs) {
        this.logs = logs;
        for (ComparedLog log : logs) {
            if (log.firstIndex() <= log.lastIndex()) {
                addBoundaries(log);
            }
        }
        for (int i = 0; i < logs.size(); i++) {
            for (int j = 0; j < i; j++) {
                findFirstDifference(logs.get(i), logs.get(j));
            }
        }
        addRanges();
    }

    /** Returns the ranges in index order. Ranges overlap where logs differ. */
    List<EntryRange> ranges() {
        return ranges;
    }

    /** Returns the lowest index at which two logs have different entries, or 0. */
    long firstDifference() {
        return firstDifference;
    }

    /** Returns the lowest index at which two nodes have committed different entries, or 0. */
    long divergesAt() {
        return divergesAt;
    }

    /** Returns the highest index up to which no two logs conflict. */
    long agreesTo() {
        long last = logs.stream().mapToLong(ComparedLog::lastIndex).max().orElse(0);
        return firstDifference == 0 ? last : firstDifference - 1;
    }

    /**
     * Records the indexes at which a new range must start: the log's first entry, the first entry
     * of each term, the first uncommitted entry, and the index after the last entry.
     */
    private void addBoundaries(ComparedLog log) {
        boundaries.add(log.firstIndex());
        boundaries.add(log.lastIndex() + 1);
        if (log.commitIndex() >= log.firstIndex() && log.commitIndex() < log.lastIndex()) {
            boundaries.add(log.commitIndex() + 1);
        }
        addTermBoundaries(log, log.firstIndex(), log.lastIndex());
    }

    /**
     * Uses binary search to find the indexes at which the term changes. If the entries at
     * {@code from} and {@code to} have the same term, all entries between them have that term too.
     */
    private void addTermBoundaries(ComparedLog log, long from, long to) {
        if (log.at(from).term() == log.at(to).term()) {
            return;
        }
        if (to == from + 1) {
            boundaries.add(to);
            return;
        }
        long middle = from + (to - from) / 2;
        addTermBoundaries(log, from, middle);
        addTermBoundaries(log, middle, to);
    }

    private void findFirstDifference(ComparedLog a, ComparedLog b) {
        long from = Math.max(a.firstIndex(), b.firstIndex());
        long to = Math.min(a.lastIndex(), b.lastIndex());
        if (from > to || a.at(to).equals(b.at(to))) {
            return;
        }
        while (from < to) {
            long middle = from + (to - from) / 2;
            if (a.at(middle).equals(b.at(middle))) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        boundaries.add(to);
        firstDifference = lower(firstDifference, to);
        if (to <= Math.min(a.commitIndex(), b.commitIndex())) {
            divergesAt = lower(divergesAt, to);
        }
    }

    private static long lower(long known, long index) {
        return known == 0 ? index : Math.min(known, index);
    }

    private void addRanges() {
        for (long boundary : boundaries) {
            Long next = boundaries.higher(boundary);
            if (next != null) {
                addRanges(boundary, next - 1);
            }
        }
    }

    private void addRanges(long from, long to) {
        Map<Fingerprint, List<ComparedLog>> holders = new LinkedHashMap<>();
        for (ComparedLog log : logs) {
            if (log.firstIndex() <= from && to <= log.lastIndex()) {
                holders.computeIfAbsent(log.at(from), fingerprint -> new ArrayList<>())
                        .add(log);
            }
        }
        holders.forEach((fingerprint, having) -> add(new EntryRange(
                from,
                to,
                fingerprint.term(),
                having.stream().anyMatch(log -> log.commitIndex() >= to),
                having.stream().map(ComparedLog::name).toList())));
    }

    private void add(EntryRange next) {
        for (int i = ranges.size() - 1; i >= 0; i--) {
            EntryRange before = ranges.get(i);
            if (before.isContinuedBy(next)) {
                ranges.set(
                        i,
                        new EntryRange(
                                before.firstIndex,
                                next.lastIndex,
                                next.term,
                                next.committed,
                                next.nodes));
                return;
            }
        }
        ranges.add(next);
    }
}
