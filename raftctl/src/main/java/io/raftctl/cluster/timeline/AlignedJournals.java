package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.NodeIntervals.Fault;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events that the nodes recorded from one election to the next, with their times converted to
 * one clock: that of the second election's winner. The events, such as votes and restarts, come
 * from the <i>journals</i>. A journal is the list of events that a node keeps locally, with times
 * from its own clock.
 *
 * <p>A node that voted for the winner did so just before the victory. So the time that it recorded
 * for its vote shows how far its clock is from the winner's. The times of the other nodes cannot be
 * converted and are used as they are. The journal of such a node is left out if there is a sign
 * that its clock is wrong.
 *
 * <p>Only one <i>span</i> of each journal is used: a continuous part around the second election, in
 * which the node's clock did not jump and no event was dropped.
 */
final class AlignedJournals {
    /** Two clocks count as agreeing if they differ by no more than this. */
    static final long SKEW_MS = 1000;

    private final NavigableMap<Long, TermEvents> terms;
    private final Map<String, JournalSpan> spans = new TreeMap<>();
    private final Map<String, Long> aheadMs = new HashMap<>();
    private final List<NodeEvent> events = new ArrayList<>();

    /**
     * Selects the events between two elections, and converts their times.
     *
     * @param coverage supplies the span of each journal
     * @param terms the events of each term, from the term of the first election to that of the
     *     second
     * @param next the second election, or null if no later leader is known. If it is null, no times
     *     are converted.
     */
    AlignedJournals(
            JournalCoverage coverage,
            NavigableMap<Long, TermEvents> terms,
            @Nullable WonElection next) {
        this.terms = terms;
        for (JournalSpan span : coverage.spans(next == null ? Long.MAX_VALUE : next.term())) {
            spans.put(span.node, span);
        }
        if (next != null) {
            align(next);
        }
        for (TermEvents term : terms.values()) {
            // Leave out the ELECTION_LEARNED events, in which a node reads the result of an
            // election from the Raft log. A node may do that long after the election, so the
            // event's time says nothing about what happened in this term.
            for (NodeEvent e :
                    term.all(each -> has(each) && !each.is(EventType.ELECTION_LEARNED))) {
                events.add(e.at(timeMs(e)));
            }
        }
        events.sort(Comparator.comparing(NodeEvent::node).thenComparingLong(NodeEvent::seq));
    }

    private void align(WonElection next) {
        long votingMs = Objects.requireNonNullElse(next.electionMs(), 0L);
        aheadMs.put(next.leader(), 0L);
        for (NodeEvent vote : next.events().votes(next.leader())) {
            if (has(vote)
                    && vote.node().equals(vote.voter())
                    && next.votes().contains(vote.node())) {
                long lateMs = vote.timeMs() - next.timeMs();
                aheadMs.putIfAbsent(
                        vote.node(), lateMs > 0 ? lateMs : Math.min(0, lateMs + votingMs));
            }
        }
        boolean skewed = aheadMs.values().stream().anyMatch(ms -> Math.abs(ms) > SKEW_MS);
        spans.values()
                .removeIf(
                        span -> !aheadMs.containsKey(span.node) && isDoubtful(span, next, skewed));
    }

    /**
     * Returns whether the clock of a node that did not vote for the winner may be wrong, so that
     * the node's journal must be left out.
     *
     * <p>The main test is when the node, by its own clock, learned of the new leader. If that was
     * within {@link #SKEW_MS} of the election, the clock is right. If it was earlier still, the
     * clock must be behind. If it was later or never, the node may just have been cut off. Its
     * clock is then doubted only on another sign: the clock has jumped, or the node seems to have
     * begun following an older leader after the election, or {@code skewed} is true.
     *
     * @param skewed whether a node that voted for the winner has a clock that disagrees with the
     *     winner's
     */
    private static boolean isDoubtful(JournalSpan span, WonElection next, boolean skewed) {
        Map.Entry<Long, Long> earlier = span.followed().lowerEntry(next.term());
        Map.Entry<Long, Long> later = span.followed().ceilingEntry(next.term());
        if (later != null && later.getValue() <= next.timeMs() + SKEW_MS) {
            return later.getValue() < next.timeMs() - SKEW_MS;
        }
        return skewed
                || span.jumped
                || earlier != null && earlier.getValue() > next.timeMs() + SKEW_MS;
    }

    /**
     * Returns by how many ms the node's clock is ahead of the winner's, or 0 if that is unknown.
     */
    long ahead(String node) {
        return aheadMs.getOrDefault(node, 0L);
    }

    long timeMs(NodeEvent e) {
        return e.timeMs() - ahead(e.node());
    }

    /**
     * Returns whether the event lies in the span of its node's journal that is used here. The time
     * of any other event cannot be compared with the times of other nodes.
     */
    boolean has(NodeEvent e) {
        JournalSpan span = spans.get(e.node());
        return span != null && span.has(e);
    }

    /**
     * Returns the events of the spans in use, with their times converted to the winner's clock.
     * They are sorted by node, and for each node in the order in which it recorded them.
     */
    List<NodeEvent> events() {
        return events;
    }

    /**
     * Returns the events of the terms after {@code term}, up to the term of the second election,
     * with their original times. Unlike {@link #events}, this includes the events outside the spans
     * in use.
     */
    Stream<NodeEvent> after(long term) {
        return terms.tailMap(term, false).values().stream()
                .flatMap(each -> each.all(e -> true).stream());
    }

    boolean covers(String node, long timeMs) {
        JournalSpan span = spans.get(node);
        return span != null && span.covers(timeMs + ahead(node));
    }

    List<Fault> faults(String node, long fromMs, long toMs) {
        JournalSpan span = spans.get(node);
        long ms = ahead(node);
        return span == null
                ? List.of()
                : span.intervals.faults(fromMs + ms, toMs + ms).stream()
                        .map(each -> new Fault(
                                each.kind(),
                                each.fromMs() - ms,
                                each.toMs() == Long.MAX_VALUE ? each.toMs() : each.toMs() - ms))
                        .toList();
    }
}
