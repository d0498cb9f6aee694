package io.raftctl.events.timeline;

import io.raftctl.events.timeline.Witness.Trouble;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the journals say about the time between one leader and the next, on the next one's clock.
 *
 * <p>A node that voted for the winner did so just before the election, which sets its clock. Any
 * other node's clock is taken as it is, and its journal is left out if there is a sign of skew.
 */
final class Testimony {
    private static final long SKEW_MS = 1000;

    private final Map<String, Witness> witnesses = new TreeMap<>();
    private final Map<String, Long> aheadMs = new HashMap<>();
    private final List<NodeEvent> events = new ArrayList<>();

    /**
     * Collects the testimony.
     *
     * @param terms the terms from that of the former leader to that of the next
     * @param next null if no later leader is known
     */
    Testimony(
            JournalCoverage coverage,
            NavigableMap<Long, TermEvents> terms,
            @Nullable LeaderChange next) {
        for (Witness witness : coverage.witnesses(next == null ? Long.MAX_VALUE : next.term())) {
            witnesses.put(witness.node, witness);
        }
        if (next != null) {
            align(next, terms.lastEntry().getValue());
        }
        for (TermEvents term : terms.values()) {
            // A node may learn of an election long after its term.
            for (NodeEvent e :
                    term.all(each -> has(each) && !each.is(EventType.ELECTION_LEARNED))) {
                events.add(e.at(e.timeMs() - ahead(e.node())));
            }
        }
        events.sort(Comparator.comparing(NodeEvent::node).thenComparingLong(NodeEvent::seq));
    }

    private void align(LeaderChange next, TermEvents term) {
        long votingMs = Objects.requireNonNullElse(next.electionMs(), 0L);
        aheadMs.put(next.leader(), 0L);
        for (NodeEvent vote : term.votes(next.leader())) {
            if (has(vote)
                    && vote.node().equals(vote.voter())
                    && next.votes().contains(vote.node())) {
                long lateMs = vote.timeMs() - next.timeMs();
                aheadMs.putIfAbsent(
                        vote.node(), lateMs > 0 ? lateMs : Math.min(0, lateMs + votingMs));
            }
        }
        boolean skewed = aheadMs.values().stream().anyMatch(ms -> Math.abs(ms) > SKEW_MS);
        witnesses
                .values()
                .removeIf(witness -> !aheadMs.containsKey(witness.node)
                        && (skewed || isDoubtful(witness, next)));
    }

    private static boolean isDoubtful(Witness witness, LeaderChange next) {
        Map.Entry<Long, Long> earlier = witness.followed().lowerEntry(next.term());
        Map.Entry<Long, Long> later = witness.followed().ceilingEntry(next.term());
        if (later != null && later.getValue() <= next.timeMs() + SKEW_MS) {
            return later.getValue() < next.timeMs() - SKEW_MS;
        }
        return witness.jumped || earlier != null && earlier.getValue() > next.timeMs() + SKEW_MS;
    }

    /** Returns how far the node's clock is ahead. */
    long ahead(String node) {
        return aheadMs.getOrDefault(node, 0L);
    }

    /** Returns whether the time of this event can be trusted. */
    boolean has(NodeEvent e) {
        Witness witness = witnesses.get(e.node());
        return witness != null && witness.has(e);
    }

    /** Returns the trusted events with their corrected times, one journal after another. */
    List<NodeEvent> events() {
        return events;
    }

    boolean reportedQuorumBefore(NodeEvent e) {
        Witness witness = witnesses.get(e.node());
        return witness != null && witness.reportedQuorumBefore(e);
    }

    boolean covers(String node, long timeMs) {
        Witness witness = witnesses.get(node);
        return witness != null && witness.covers(timeMs + ahead(node));
    }

    List<Trouble> troubles(String node, long fromMs, long toMs) {
        Witness witness = witnesses.get(node);
        long ms = ahead(node);
        return witness == null
                ? List.of()
                : witness.troubles(fromMs + ms, toMs + ms).stream()
                        .map(each -> new Trouble(
                                each.kind(),
                                each.fromMs() - ms,
                                each.toMs() == Long.MAX_VALUE ? each.toMs() : each.toMs() - ms))
                        .toList();
    }
}
