package io.raftctl.events.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What is known of one term, in the order of the timeline. */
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
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    /** The first that tells who leads; null: nobody is known to. */
    @Nullable
    NodeEvent leadership() {
        NodeEvent result = result();
        return result != null ? result : first(TermEvents::isLeadership);
    }

    /**
     * How the leader was elected, by its own word: from its journal, or else as the log told others
     * of it. Null when neither is there.
     */
    @Nullable
    NodeEvent result() {
        NodeEvent elected = first(e -> e.is(EventTypes.ELECTED));
        return elected != null ? elected : first(e -> e.is(EventTypes.LEARNED));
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
        if (e.is(EventTypes.ELECTED)
                || e.is(EventTypes.LEARNED)
                || e.is(EventTypes.LEADER_CHANGED)) {
            return e.text("leader");
        }
        boolean led = e.is(EventTypes.STEPPED_DOWN)
                || e.is(EventTypes.ROLE_CHANGED) && e.says("to", "leader");
        return led ? e.node() : null;
    }

    /** Who stood for election. */
    Set<String> candidates() {
        Set<String> candidates = new TreeSet<>();
        for (NodeEvent e : events) {
            String candidate = e.text("candidate");
            boolean stood = e.is(EventTypes.VOTE_REQUESTED) || e.is(EventTypes.VOTE);
            if (stood && candidate != null) {
                candidates.add(candidate);
            }
        }
        return candidates;
    }

    /** The votes for or against a candidate, the voters' word and the candidate's. */
    List<NodeEvent> votes(String candidate) {
        return all(e -> e.is(EventTypes.VOTE) && e.says("candidate", candidate));
    }
}
