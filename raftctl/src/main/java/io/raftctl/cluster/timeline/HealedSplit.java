package io.raftctl.cluster.timeline;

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
 * The end of a network partition (a "split"), as shown by the events that the nodes have recorded.
 * There are two cases. In the first, the leader was cut off and the others elected a new one. The
 * <i>deposed</i> leader then rejoins as a follower, and may have to drop uncommitted entries. In
 * the second, the leader kept its quorum, and the followers that were cut off simply hear from it
 * again.
 *
 * @param rejoined the event in which a node that was cut off learned who leads now. That node is
 *     the deposed leader in the first case, and the first follower to return in the second.
 * @param repairs in the first case, the events in which the deposed leader and the nodes on its
 *     side truncated their logs, or in which a snapshot replaced the deposed leader's log
 * @param caughtUp whether {@code repairs} is final. In the first case, that is known once the
 *     deposed leader has received an entry of a later term.
 * @param followers in the second case, the events in which the followers heard from the leader
 *     again. In the first case it is empty.
 */
public record HealedSplit(
        NodeEvent rejoined, List<NodeEvent> repairs, boolean caughtUp, List<NodeEvent> followers) {
    /**
     * A node counts as having been cut off only if it took longer than this to hear from the
     * leader. The time is measured from the new leader's election, or from when the node lost
     * contact.
     */
    private static final long RETENTION_MS = 1000;

    /**
     * The time within which returning followers are attributed to the same split. It is measured
     * from the moment at which the first of them hears from the leader again.
     */
    private static final long TOGETHER_MS = 3000;

    private HealedSplit(NodeEvent rejoined, List<NodeEvent> repairs, boolean caughtUp) {
        this(rejoined, repairs, caughtUp, List.of());
    }

    /**
     * Returns the splits that began and ended within one term, without a change of leader. In each,
     * followers lost contact with the leader and later heard from it again. It does not count as a
     * split if the follower or the leader was restarted, or its process was paused, in the
     * meantime.
     */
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
                if (since != null && e.timeMs() > since.timeMs() + RETENTION_MS) {
                    if (sides.isEmpty()
                            || e.timeMs() > sides.getLast().getFirst().timeMs() + TOGETHER_MS) {
                        sides.add(new ArrayList<>());
                    }
                    sides.getLast().add(e);
                }
            }
        }
        return sides.stream()
                .map(side -> new HealedSplit(side.getFirst(), List.of(), true, side))
                .toList();
    }

    /**
     * Returns the end of a split that deposed a leader. {@code between} describes the time from
     * that leader's election to the following election, {@code next}. Returns null unless the
     * deposed leader was cut off while its process kept running, and has since learned who leads
     * now.
     */
    static @Nullable HealedSplit of(
            BetweenElections between,
            @Nullable WonElection next,
            NavigableMap<Long, TermEvents> terms) {
        WonElection former = between.former;
        NodeEvent resigned = former.events().ofLeader(EventType.STEPPED_DOWN);
        if (next == null
                || next.isTransfer()
                || resigned == null
                || "removed".equals(resigned.reason())
                || between.loss.fate() != null) {
            return null;
        }
        for (TermEvents term : terms.tailMap(former.term(), true).values()) {
            for (NodeEvent e : term.all(each -> follows(each, resigned))) {
                if (e.is(EventType.STARTED) || e.is(EventType.PAUSED)) {
                    return null;
                }
                if (e.is(EventType.LEADER_CHANGED) && e.leader() != null) {
                    boolean late = between.journals.timeMs(e) > next.timeMs() + RETENTION_MS;
                    boolean split = between.lackedLink() || late && between.othersHadQuorum();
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
            // Find the other nodes that were on the deposed leader's side. They had the same
            // uncommitted entries, so they truncated their logs at the same index.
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

    /**
     * Returns whether the event is part of the end of this split, and so is already summed up by
     * {@link #detail}. A list of events that shows this split need not show that event too.
     */
    public boolean includes(NodeEvent e) {
        return e.term() == rejoined.term()
                && (e.equals(rejoined)
                        || repairs.contains(e)
                        || followers.contains(e)
                        || e.is(EventType.QUORUM_REGAINED)
                                && follows(e, rejoined)
                                && followers.isEmpty());
    }

    /**
     * Describes how the split ended, such as "n1 stepped down, n1 and n2 dropped 91 uncommitted
     * entries".
     */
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
        if (repairs.getFirst().is(EventType.SNAPSHOT_INSTALLED)) {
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
