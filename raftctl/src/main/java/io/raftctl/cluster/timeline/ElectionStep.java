package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One action of a node that contributed to a change of leader, such as a timeout or a vote. A list
 * of steps shows the user how the change happened. The steps are derived from the events that the
 * nodes have recorded.
 *
 * @param text what the node does, such as "votes for n4"
 */
public record ElectionStep(long timeMs, String node, String text) {

    /**
     * Returns the steps that led to a change of leader, in the order in which they happened.
     * Pre-votes and repeated steps are left out.
     */
    public static List<ElectionStep> of(LeaderChange change, List<NodeEvent> events) {
        List<NodeEvent> related = EventOrder.ordered(
                events.stream().filter(e -> belongs(e, change)).toList());
        if (related.isEmpty() && !change.hasLeader()) {
            // The cluster lost its leader, but the leader recorded nothing about it, for example
            // because it crashed. Show the other nodes' election timeouts instead.
            related = EventOrder.ordered(events.stream()
                    .filter(e -> e.term() == change.term()
                            && e.is(EventType.ELECTION_TIMEOUT)
                            && e.timeMs() >= change.timeMs())
                    .toList());
        }
        boolean witnessed = related.stream().anyMatch(e -> e.is(EventType.LEADER_ELECTED));
        Map<String, ElectionStep> steps = new LinkedHashMap<>();
        for (NodeEvent e : related) {
            ElectionStep step = witnessed && e.is(EventType.ELECTION_LEARNED) ? null : step(e);
            if (step != null) {
                String key = step.node + " " + e.type() + " " + e.candidate();
                if (e.term() < change.term()) {
                    // This event is from the term before the election. A node may have timed out or
                    // begun a transfer several times in that term. Only the last time led to the
                    // election, so drop the step for any earlier time.
                    steps.remove(key);
                }
                steps.putIfAbsent(key, step);
            }
        }
        return List.copyOf(steps.values());
    }

    private static boolean belongs(NodeEvent e, LeaderChange change) {
        if (!change.hasLeader()) {
            return e.term() == change.term()
                    && (e.is(EventType.QUORUM_LOST) || e.is(EventType.STEPPED_DOWN));
        }
        boolean previous = e.term() == change.term() - 1;
        boolean requested = switch (change.cause()) {
            case TRANSFER, LEADER_STOPPED, LEADER_REMOVED -> true;
            default -> false;
        };
        return switch (e.kind()) {
            case TRANSFER_STARTED -> previous && requested && change.leader().equals(e.target());
            case ELECTION_TIMEOUT -> previous && !requested && e.node().equals(change.leader());
            case STEPPED_DOWN ->
                previous && !"handed_over".equals(e.reason()) && e.timeMs() <= change.timeMs();
            case VOTE_REQUESTED, VOTE, LEADER_ELECTED, ELECTION_LEARNED ->
                e.term() == change.term();
            case LEADER_CHANGED ->
                e.term() == change.term()
                        && change.leader().equals(e.leader())
                        && !e.node().equals(change.leader());
            default -> false;
        };
    }

    private static ElectionStep step(NodeEvent e) {
        String node = switch (e.kind()) {
            case VOTE -> EventText.field(e, "voter");
            case ELECTION_LEARNED -> EventText.field(e, "leader");
            default -> e.node();
        };
        String text = switch (e.kind()) {
            case TRANSFER_STARTED -> "hands leadership " + EventText.of(e);
            case ELECTION_TIMEOUT -> "times out: " + EventText.of(e);
            case STEPPED_DOWN -> "steps down: it " + EventText.of(e);
            case VOTE_REQUESTED -> "asks for votes; its " + EventText.of(e);
            case VOTE ->
                (e.isGranted() ? "votes for " : "refuses to vote for ")
                        + EventText.field(e, "candidate");
            case LEADER_ELECTED, ELECTION_LEARNED -> "wins" + EventText.withVotes(e);
            case LEADER_CHANGED -> "follows " + e.leader();
            default -> "loses its quorum: " + EventText.of(e);
        };
        return new ElectionStep(e.happenedMs(), node, text);
    }
}
