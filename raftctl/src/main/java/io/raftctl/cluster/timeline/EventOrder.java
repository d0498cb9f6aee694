package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Merges the events from several nodes' journals (their local lists of events, such as votes) into
 * one timeline.
 *
 * <p>Events are ordered by the {@link ClusterTerms cluster's term} first, because the term is the
 * only clock that the nodes share. Within a term, a cause precedes its effects regardless of
 * timestamps. Independent events are ordered by timestamp.
 */
public final class EventOrder {
    private static final Comparator<Vertex> BY_TIME = Comparator.<Vertex>comparingLong(
                    s -> s.event.timeMs())
            .thenComparing(s -> s.event.node())
            .thenComparingLong(s -> s.event.seq());

    /**
     * A vertex in the graph of causes and effects: one event, with edges to the events that must
     * come after it.
     */
    private static final class Vertex {
        final NodeEvent event;
        final List<Vertex> effects = new ArrayList<>();
        int causes;
        boolean emitted;

        Vertex(NodeEvent event) {
            this.event = event;
        }
    }

    private EventOrder() {}

    /** Returns the events in timeline order, without duplicates. */
    public static List<NodeEvent> ordered(Collection<NodeEvent> events) {
        return ordered(events, new ClusterTerms(events)::of);
    }

    /** Works like {@link #ordered}, but puts each event into the term that it names. */
    static List<NodeEvent> byOwnTerm(Collection<NodeEvent> events) {
        return ordered(events, NodeEvent::term);
    }

    private static List<NodeEvent> ordered(
            Collection<NodeEvent> events, ToLongFunction<NodeEvent> termOf) {
        Map<Long, List<Vertex>> terms = new TreeMap<>();
        Set<NodeEvent> once = new HashSet<>(events);
        once.forEach(e -> terms.computeIfAbsent(termOf.applyAsLong(e), _ -> new ArrayList<>())
                .add(new Vertex(e)));
        List<NodeEvent> ordered = new ArrayList<>(once.size());
        terms.values().forEach(vertices -> order(vertices, ordered));
        return ordered;
    }

    /**
     * Appends the events of one term to {@code into}, with each cause before its effects, and
     * otherwise oldest first. This is a topological sort.
     *
     * <p>The graph can have a cycle. If an event's real cause is missing from the journals, a
     * similar but later event may be mistaken for its cause. Whenever a cycle blocks the sort, the
     * oldest remaining event is appended next.
     */
    private static void order(List<Vertex> vertices, List<NodeEvent> into) {
        vertices.sort(BY_TIME);
        link(vertices);
        PriorityQueue<Vertex> ready = new PriorityQueue<>(BY_TIME);
        vertices.stream().filter(s -> s.causes == 0).forEach(ready::add);
        for (Vertex oldest : vertices) {
            emit(ready, into);
            if (!oldest.emitted) {
                ready.add(oldest);
            }
        }
        emit(ready, into);
    }

    private static void emit(PriorityQueue<Vertex> ready, List<NodeEvent> into) {
        for (Vertex next = ready.poll(); next != null; next = ready.poll()) {
            if (!next.emitted) {
                next.emitted = true;
                into.add(next.event);
                for (Vertex effect : next.effects) {
                    if (--effect.causes == 0) {
                        ready.add(effect);
                    }
                }
            }
        }
    }

    private static void link(List<Vertex> vertices) {
        Map<String, List<Vertex>> nodes = new HashMap<>();
        Map<List<@Nullable Object>, List<Vertex>> causes = new HashMap<>();
        for (Vertex s : vertices) {
            nodes.computeIfAbsent(s.event.node(), node -> new ArrayList<>()).add(s);
            causes.computeIfAbsent(ownKey(s.event), what -> new ArrayList<>()).add(s);
        }
        for (List<Vertex> own : nodes.values()) {
            own.sort(Comparator.comparingLong(s -> s.event.seq()));
            for (int i = 1; i < own.size(); i++) {
                link(own.get(i - 1), own.get(i));
            }
        }
        Map<List<@Nullable Object>, Integer> heard = new HashMap<>();
        for (List<Vertex> own : nodes.values()) {
            for (Vertex s : own) {
                List<@Nullable Object> wanted = causeKey(s.event);
                List<Vertex> matches = causes.getOrDefault(wanted, List.of());
                if (!wanted.isEmpty() && !matches.isEmpty()) {
                    int number = s.event.node().equals(s.event.candidate())
                            ? heard.merge(wanted, 1, Integer::sum)
                            : 1;
                    link(matches.get(Math.min(number, matches.size()) - 1), s);
                }
            }
        }
    }

    private static void link(Vertex cause, Vertex effect) {
        if (cause != effect) {
            cause.effects.add(effect);
            effect.causes++;
        }
    }

    /**
     * Returns the key under which events on other nodes can find this event as their cause (see
     * {@link #causeKey}). For example, the key of a request for votes consists of the event's type
     * and the candidate. The key is empty if the event is not treated as a cause of events on other
     * nodes.
     */
    private static List<@Nullable Object> ownKey(NodeEvent e) {
        return switch (e.kind()) {
            case PREVOTE_REQUESTED, VOTE_REQUESTED -> key(e, e.kind(), e.node());
            case PREVOTE, VOTE -> {
                boolean cast = e.node().equals(e.voter());
                yield cast ? key(e, e.kind(), e.candidate(), e.node()) : List.of();
            }
            case LEADER_ELECTED -> key(e, e.kind(), e.node());
            case SNAPSHOT_INSTALLED -> key(e, e.kind(), e.node(), e.index());
            default -> List.of();
        };
    }

    /**
     * Returns the {@link #ownKey} of the event on another node that has caused this event. For
     * example, the cause of a voter's vote is the candidate's request. The key is empty if this
     * kind of event has no such cause.
     */
    private static List<@Nullable Object> causeKey(NodeEvent e) {
        return switch (e.kind()) {
            case PREVOTE, VOTE -> {
                boolean cast = e.node().equals(e.voter());
                yield cast
                        ? key(
                                e,
                                e.is(EventType.VOTE)
                                        ? EventType.VOTE_REQUESTED
                                        : EventType.PREVOTE_REQUESTED,
                                e.candidate())
                        : key(e, e.kind(), e.node(), e.voter());
            }
            case LEADER_CHANGED, ELECTION_LEARNED -> key(e, EventType.LEADER_ELECTED, e.leader());
            case SNAPSHOT_SENT -> key(e, EventType.SNAPSHOT_INSTALLED, e.to(), e.index());
            default -> List.of();
        };
    }

    private static List<@Nullable Object> key(NodeEvent e, @Nullable Object... parts) {
        return Arrays.asList(e.term(), Arrays.asList(parts));
    }
}
