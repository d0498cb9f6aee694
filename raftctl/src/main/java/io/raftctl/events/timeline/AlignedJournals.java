package io.raftctl.events.timeline;

import io.raftctl.events.timeline.NodeIntervals.Fault;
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
 * The events, such as votes and restarts, that the nodes recorded in their <i>journals</i> (their
 * local lists of events) from one election to the next, with all times converted to the clock of
 * the next election's winner.
 *
 * <p>A node that voted for the winner did so just before the election, so the time of its vote
 * shows how far its clock is from the winner's. Any other node's times are taken as they are, and
 * its journal is left out if there is a sign that its clock is wrong. Of each journal, only one
 * <i>span</i> is used: the part that leads up to the election, and in which the node's clock did
 * not jump and no event was dropped.
 */
final class AlignedJournals {
    /** Clocks that differ by no more than this count as equal. */
    static final long SKEW_MS = 1000;

    private final NavigableMap<Long, TermEvents> terms;
    private final Map<String, JournalSpan> spans = new TreeMap<>();
    private final Map<String, Long> aheadMs = new HashMap<>();
    private final List<NodeEvent> events = new ArrayList<>();

    /**
     * Selects and converts the events between two elections.
     *
     * @param terms the events of each term, from the former leader's term to the next leader's
     * @param next the next election, or null if no later leader is known. No times are converted
     *     then.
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
            // Leave out the events in which a node learns from the log how an election went. A node
            // may record one long after the election, so its time says nothing about this term.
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
     * its journal must be left out.
     *
     * <p>If the node learned of the new leader within {@link #SKEW_MS} of the election, its clock
     * is right. If it seems to have learned of it earlier than that, its clock is behind. In all
     * other cases, its clock is doubted if the clock has jumped, if the node seems to have begun
     * following the leader of an earlier term after the election, or if the clock of one of the
     * winner's voters is known to be off ({@code skewed}).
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
     * Returns whether the event lies in the part of its node's journal that this object uses. Only
     * then can the event's time be trusted.
     */
    boolean has(NodeEvent e) {
        JournalSpan span = spans.get(e.node());
        return span != null && span.has(e);
    }

    /** Returns the trusted events with their corrected times, one journal after another. */
    List<NodeEvent> events() {
        return events;
    }

    /**
     * Returns all events of the terms after {@code term}, with their original times. This includes
     * the events whose times cannot be trusted.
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
