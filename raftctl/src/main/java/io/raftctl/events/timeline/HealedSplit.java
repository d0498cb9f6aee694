package io.raftctl.events.timeline;

import io.raftd.names.EventType;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The end of a network split.
 *
 * @param rejoined the event in which the deposed leader, or else the first follower, learned who
 *     leads now
 * @param repairs the events in which it, and the nodes on its side, replaced the end of their logs
 * @param caughtUp whether the deposed leader is known to have an entry of a later term
 * @param followers if the leader has stayed, the events in which the others heard it again
 */
public record HealedSplit(
        NodeEvent rejoined, List<NodeEvent> repairs, boolean caughtUp, List<NodeEvent> followers) {
    /** A node that learns of an election within this time was not out of the winner's reach. */
    private static final long REACH_MS = 1000;

    /** Nodes that return within this time of each other were on one side. */
    private static final long TOGETHER_MS = 3000;

    private HealedSplit(NodeEvent rejoined, List<NodeEvent> repairs, boolean caughtUp) {
        this(rejoined, repairs, caughtUp, List.of());
    }

    /** Returns the healings of a term whose leader kept its quorum. */
    static List<HealedSplit> within(TermEvents term) {
        Map<String, NodeEvent> lost = new HashMap<>();
        List<List<NodeEvent>> sides = new ArrayList<>();
        String leader = term.leader();
        for (NodeEvent e : term.all(each -> true)) {
            if (e.is(EventType.STARTED) || e.is(EventType.PAUSED)) {
                lost.keySet().removeIf(node -> node.equals(e.node()) || e.node().equals(leader));
            } else if (e.is(EventType.LEADER_CHANGED) && e.leader() == null) {
                lost.put(e.node(), e);
            } else if (e.is(EventType.LEADER_CHANGED)) {
                NodeEvent since = lost.remove(e.node());
                if (since != null && e.timeMs() > since.timeMs() + REACH_MS) {
                    if (sides.isEmpty()
                            || e.timeMs()
                                    > sides.get(sides.size() - 1).get(0).timeMs() + TOGETHER_MS) {
                        sides.add(new ArrayList<>());
                    }
                    sides.get(sides.size() - 1).add(e);
                }
            }
        }
        return sides.stream()
                .map(side -> new HealedSplit(side.get(0), List.of(), true, side))
                .toList();
    }

    /** Returns the healing, or null unless the former leader was cut off and has come back. */
    static @Nullable HealedSplit of(
            BetweenElections succession,
            @Nullable WonElection next,
            NavigableMap<Long, TermEvents> terms) {
        WonElection former = succession.former;
        NodeEvent resigned = former.events().ofLeader(EventType.STEPPED_DOWN);
        if (next == null
                || next.isTransfer()
                || resigned == null
                || "removed".equals(resigned.reason())
                || succession.loss.fate() != null) {
            return null;
        }
        for (TermEvents term : terms.tailMap(former.term(), true).values()) {
            for (NodeEvent e : term.all(each -> follows(each, resigned))) {
                if (e.is(EventType.STARTED) || e.is(EventType.PAUSED)) {
                    return null;
                }
                if (e.is(EventType.LEADER_CHANGED) && e.leader() != null) {
                    boolean late = succession.journals.timeMs(e) > next.timeMs() + REACH_MS;
                    boolean split = succession.lackedLink() || late && succession.othersHadQuorum();
                    return split ? of(e, term) : null;
                }
            }
        }
        return null;
    }

    private static HealedSplit of(NodeEvent rejoined, TermEvents term) {
        NodeEvent repair = term.first(e -> follows(e, rejoined)
                && (e.is(EventType.LOG_TRUNCATED) || e.is(EventType.SNAPSHOT_INSTALLED)));
        if (repair != null && repair.is(EventType.LOG_TRUNCATED)) {
            // The logs of one side fork at the same index.
            List<NodeEvent> side = term.all(e ->
                    e.is(EventType.LOG_TRUNCATED) && e.firstDropped() == repair.firstDropped());
            return new HealedSplit(rejoined, side, true);
        }
        NodeEvent appended = term.first(e -> e.node().equals(rejoined.node())
                && (e.is(EventType.ELECTION_LEARNED) || e.is(EventType.LEADER_ELECTED)));
        return repair != null && (appended == null || follows(appended, repair))
                ? new HealedSplit(rejoined, List.of(repair), true)
                : new HealedSplit(rejoined, List.of(), appended != null);
    }

    private static boolean follows(NodeEvent e, NodeEvent earlier) {
        return e.node().equals(earlier.node()) && e.seq() > earlier.seq();
    }

    /** Returns whether the healing stands for this event, which then needs no row of its own. */
    public boolean includes(NodeEvent e) {
        return e.term() == rejoined.term()
                && (e.equals(rejoined)
                        || repairs.contains(e)
                        || followers.contains(e)
                        || e.is(EventType.QUORUM_REGAINED)
                                && follows(e, rejoined)
                                && followers.isEmpty());
    }

    /** Returns text such as "n1 stepped down, n1 and n2 dropped 91 uncommitted entries". */
    public String detail() {
        if (!followers.isEmpty()) {
            List<String> nodes =
                    followers.stream().map(NodeEvent::node).distinct().sorted().toList();
            return Phrases.and(nodes) + " found " + rejoined.leader() + " still leading";
        }
        return rejoined.node() + " stepped down" + (caughtUp ? ", " + dropped() : "");
    }

    private String dropped() {
        if (repairs.isEmpty()) {
            return "and dropped no entries";
        }
        if (repairs.get(0).is(EventType.SNAPSHOT_INSTALLED)) {
            return "a snapshot replaced its log";
        }
        TreeSet<Long> counts =
                new TreeSet<>(repairs.stream().map(NodeEvent::dropped).toList());
        List<String> nodes =
                repairs.stream().map(NodeEvent::node).distinct().sorted().toList();
        return (nodes.size() == 1 ? "and" : Phrases.and(nodes)) + " dropped "
                + (counts.size() > 1 ? "up to " : "") + counts.last()
                + (counts.last() == 1 ? " uncommitted entry" : " uncommitted entries");
    }
}
