package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the term that the cluster was in when an event happened. That is not the event's own term
 * if its node had missed an election, or only asked whether it could win the next one.
 */
final class ClusterTerms {
    /** From such an event until it finds a leader, a node may not know the cluster's term. */
    private static final Set<EventType> OUT_OF_TOUCH = Set.of(
            EventType.STARTED,
            EventType.PAUSED,
            EventType.ELECTION_TIMEOUT,
            EventType.QUORUM_LOST,
            EventType.STEPPED_DOWN);

    /** When each term got its leader. */
    private final NavigableMap<Long, Long> wonMs = new TreeMap<>();

    private final Map<NodeEvent, Long> terms = new HashMap<>();

    ClusterTerms(Collection<NodeEvent> events) {
        for (NodeEvent e : events) {
            if (e.is(EventType.LEADER_ELECTED) || e.is(EventType.ELECTION_LEARNED)) {
                wonMs.merge(e.term(), e.happenedMs(), Math::min);
            }
        }
        events.stream()
                .sorted(Comparator.comparingLong(NodeEvent::seq))
                .collect(Collectors.groupingBy(NodeEvent::node))
                .values()
                .forEach(this::read);
    }

    long of(NodeEvent e) {
        return terms.getOrDefault(e, e.term());
    }

    private void read(List<NodeEvent> journal) {
        List<NodeEvent> adrift = new ArrayList<>();
        long followed = 0;
        for (NodeEvent e : journal) {
            if (e.is(EventType.LEADER_CHANGED) && e.leader() != null) {
                placeByTime(adrift, e.term());
                followed = e.term();
                continue;
            }
            boolean early = e.is(EventType.PREVOTE_REQUESTED) || e.is(EventType.PREVOTE);
            terms.put(e, Math.max(followed, early ? e.term() - 1 : e.term()));
            if (!adrift.isEmpty() || OUT_OF_TOUCH.contains(e.kind())) {
                adrift.add(e);
            }
        }
        placeByTime(adrift, Long.MAX_VALUE);
    }

    /** Moves the events to the last term that was won before them, and then forgets them. */
    private void placeByTime(List<NodeEvent> adrift, long atMost) {
        long term = 0;
        for (NodeEvent e : adrift) {
            term = Math.max(term, of(e));
            for (Map.Entry<Long, Long> won : wonMs.tailMap(term, false).entrySet()) {
                if (won.getKey() > atMost || won.getValue() >= e.timeMs()) {
                    break;
                }
                term = won.getKey();
            }
            terms.put(e, term);
        }
        adrift.clear();
    }
}
