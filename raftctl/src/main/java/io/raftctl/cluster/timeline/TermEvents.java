package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;
import io.raftd.names.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events, such as votes and timeouts, that all nodes have recorded for one Raft term, in the
 * order in which they happened. Each node keeps its events in a local list, its <i>journal</i>. The
 * methods answer questions about the term's election and its leader.
 */
final class TermEvents {
    final long number;
    private final List<NodeEvent> events = new ArrayList<>();

    TermEvents(long number) {
        this.number = number;
    }

    void add(NodeEvent event) {
        events.add(event);
    }

    List<NodeEvent> all(Predicate<NodeEvent> which) {
        return events.stream().filter(which).toList();
    }

    @Nullable
    NodeEvent first(Predicate<NodeEvent> which) {
        return events.stream().filter(which).findFirst().orElse(null);
    }

    @Nullable
    NodeEvent last(Predicate<NodeEvent> which) {
        List<NodeEvent> all = all(which);
        return all.isEmpty() ? null : all.getLast();
    }

    /** Returns an event that identifies the term's leader, or null if no leader is known. */
    @Nullable
    NodeEvent leadership() {
        NodeEvent result = result();
        return result != null ? result : first(TermEvents::isLeadership);
    }

    /**
     * Returns an event with the result of the term's election, or null if no journal has one. That
     * is preferably the event that the winner recorded when it won. The winner also writes the
     * result to the Raft log, and the other nodes record it when they read it there. So their
     * events can be used if the winner's is missing.
     */
    @Nullable
    NodeEvent result() {
        NodeEvent elected = first(e -> e.is(EventType.LEADER_ELECTED));
        return elected != null ? elected : first(e -> e.is(EventType.ELECTION_LEARNED));
    }

    @Nullable
    String leader() {
        NodeEvent leadership = leadership();
        return leadership == null ? null : leader(leadership);
    }

    private static boolean isLeadership(NodeEvent e) {
        return leader(e) != null;
    }

    private static @Nullable String leader(NodeEvent e) {
        if (e.is(EventType.LEADER_ELECTED)
                || e.is(EventType.ELECTION_LEARNED)
                || e.is(EventType.LEADER_CHANGED)) {
            return e.leader();
        }
        boolean led = e.is(EventType.STEPPED_DOWN)
                || e.is(EventType.ROLE_CHANGED) && NodeRole.LEADER.is(e.to());
        return led ? e.node() : null;
    }

    /** Returns the last event of this type that the term's leader recorded, or null. */
    @Nullable
    NodeEvent ofLeader(EventType type) {
        String leader = leader();
        return last(e -> e.is(type) && e.node().equals(leader));
    }

    /**
     * Returns the voters that stopped answering the term's leader and so caused it to lose its
     * quorum.
     */
    List<String> silentVoters() {
        NodeEvent lost = ofLeader(EventType.QUORUM_LOST);
        return lost == null ? List.of() : lost.silent();
    }

    /** Returns the nodes that requested votes in this term. */
    Set<String> candidates() {
        Set<String> candidates = new TreeSet<>();
        for (NodeEvent e : events) {
            String candidate = e.candidate();
            boolean stood = e.is(EventType.VOTE_REQUESTED) || e.is(EventType.VOTE);
            if (stood && candidate != null) {
                candidates.add(candidate);
            }
        }
        return candidates;
    }

    /**
     * Returns the votes for and against a candidate, as recorded by the voters and by the
     * candidate.
     */
    List<NodeEvent> votes(String candidate) {
        return all(e -> e.is(EventType.VOTE) && candidate.equals(e.candidate()));
    }
}
