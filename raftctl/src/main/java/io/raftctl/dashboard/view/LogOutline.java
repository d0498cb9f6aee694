package io.raftctl.dashboard.view;

import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.FetchedLog;
import io.raftctl.log.RecentEntries;
import io.raftd.protocol.wire.Status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What is known of one node's whole log, from its status and the entries that were read.
 *
 * @param terms the term at some indexes. Terms never fall, so these bound all the others.
 * @param lines the entries that were read, by index
 */
record LogOutline(
        NodeItem node,
        long first,
        long last,
        long commit,
        long snapshot,
        NavigableMap<Long, Long> terms,
        Map<Long, RecentEntries.Line> lines) {
    static final long UNKNOWN = -1;

    /** Keeps sums of indexes from overflowing, whatever a node reports. */
    private static final long MAX_INDEX = 1L << 52;

    /** Returns the logs of the nodes that answer. */
    static List<LogOutline> all(DashboardState state) {
        List<LogOutline> logs = NodeItem.all(state).stream()
                .flatMap(node -> Stream.ofNullable(node.nodeState().status())
                        .map(status -> of(node, status)))
                .toList();
        List<LogOutline> members = logs.stream().filter(LogOutline::isMember).toList();
        members.forEach(log -> members.forEach(log::learnFrom));
        return logs;
    }

    boolean isMember() {
        return node.view().membership() != NodeView.Membership.NONE;
    }

    /** Two logs with the same term at an index are equal up to there (Raft's Log Matching). */
    private void learnFrom(LogOutline other) {
        Stream.concat(terms.keySet().stream(), other.terms.keySet().stream())
                .filter(index -> term(index) != UNKNOWN && term(index) == other.term(index))
                .max(Long::compare)
                .ifPresent(index -> other.terms.headMap(index).forEach(terms::putIfAbsent));
    }

    private static LogOutline of(NodeItem node, Status status) {
        NavigableMap<Long, Long> terms = new TreeMap<>();
        Map<Long, RecentEntries.Line> lines = new HashMap<>();
        long commit = status.getCommitIndex();
        FetchedLog log = node.dashboard().logs().get(node.name());
        if (log != null) {
            // An earlier poll's entries may have been replaced, unless they were committed.
            boolean fresh = Objects.equals(node.dashboard().polledMs(), log.seenMs());
            long valid =
                    fresh ? MAX_INDEX : Math.min(log.tail().commitIndex(), status.getLastIndex());
            Stream.concat(log.tail().marks().stream(), log.tail().lines().stream())
                    .filter(line -> line.index() <= valid)
                    .forEach(line -> lines.put(bounded(line.index()), line));
            lines.forEach((index, line) -> terms.put(index, line.term()));
            commit = fresh ? log.tail().commitIndex() : commit;
        }
        long last = bounded(status.getLastIndex());
        if (terms.isEmpty()
                || last > terms.lastKey()
                        && status.getLastTerm() >= terms.lastEntry().getValue()) {
            terms.put(last, status.getLastTerm());
        }
        // Only the ends of a term carry information, and the screen is drawn often.
        terms.keySet()
                .removeIf(index -> index > terms.firstKey()
                        && index < terms.lastKey()
                        && terms.lowerEntry(index)
                                .getValue()
                                .equals(terms.higherEntry(index).getValue()));
        long snapshot = bounded(status.getSnapshotIndex());
        if (snapshot > 0) {
            terms.putIfAbsent(snapshot, status.getSnapshotTerm());
        }
        return new LogOutline(
                node,
                bounded(status.getFirstIndex()),
                terms.lastKey(),
                bounded(commit),
                snapshot,
                terms,
                lines);
    }

    private static long bounded(long index) {
        return Math.clamp(index, 0, MAX_INDEX);
    }

    /** Returns the term of an entry, or {@link #UNKNOWN}. */
    long term(long index) {
        return minTerm(index) == maxTerm(index) ? minTerm(index) : UNKNOWN;
    }

    private long minTerm(long index) {
        return index < terms.firstKey() ? 0 : terms.floorEntry(index).getValue();
    }

    private long maxTerm(long index) {
        return index > last ? Long.MAX_VALUE : terms.ceilingEntry(index).getValue();
    }

    /** Returns the indexes at which a term begins, or a stretch whose terms are unknown. */
    Stream<Long> termStarts() {
        return terms.keySet().stream()
                .flatMap(index -> Stream.of(index, index + 1))
                .filter(index -> index > first && index <= last && term(index) != term(index - 1));
    }

    /** Returns the lowest index at which the two logs are known to hold different entries. */
    Optional<Long> firstDifference(LogOutline other) {
        return Stream.of(terms.keySet(), other.terms.keySet(), lines.keySet())
                .flatMap(Set::stream)
                .filter(index ->
                        index > 0 && index <= Math.min(last, other.last) && differs(other, index))
                .min(Long::compare);
    }

    private boolean differs(LogOutline other, long index) {
        RecentEntries.Line mine = lines.get(index);
        RecentEntries.Line theirs = other.lines.get(index);
        return maxTerm(index) < other.minTerm(index)
                || other.maxTerm(index) < minTerm(index)
                || mine != null && theirs != null && mine.crc() != theirs.crc();
    }
}
