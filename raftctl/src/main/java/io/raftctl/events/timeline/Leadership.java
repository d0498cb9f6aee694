package io.raftctl.events.timeline;

import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The period in which a node was the leader, as far as the nodes' event journals show it.
 *
 * @param fromMs the earliest time at which the node is known to have led
 * @param toMs when its leadership ended, or the last time that it was known to be alive if that is
 *     unknown. It is null if nothing shows that the leadership has ended.
 * @param clock the node from whose clock {@code toMs} is taken
 * @param dated whether {@code toMs} is the actual end, and not just the last sign of life
 * @param failed whether the node itself failed, as opposed to handing over or losing its voters
 */
public record Leadership(
        String node,
        long term,
        long fromMs,
        @Nullable Long toMs,
        String clock,
        boolean dated,
        boolean failed) {
    /**
     * Returns the most recent leader that any node's election timeout mentions, with a period of 1
     * ms that ends when that node last heard from it. This is the fallback if the journals are so
     * short that they no longer contain any election.
     */
    static Optional<Leadership> lastHeard(Collection<NodeEvent> events) {
        List<Leadership> heard = new ArrayList<>();
        for (NodeEvent e : events) {
            if (e.is(EventType.ELECTION_TIMEOUT) && e.leader() != null && e.silentMs() != null) {
                long ms = e.timeMs() - e.silentMs();
                heard.add(new Leadership(e.leader(), e.term(), ms - 1, ms, e.node(), false, false));
            }
        }
        return heard.stream().max(Comparator.comparingLong(Leadership::fromMs));
    }
}
