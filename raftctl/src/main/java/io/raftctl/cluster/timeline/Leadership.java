package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The period in which a node was the leader, as far as the events that the nodes have recorded show
 * it. Times are in ms since the epoch.
 *
 * @param fromMs the earliest time at which the node is known to have led
 * @param toMs when the leadership ended. If that time is unknown, this is the last time at which
 *     the node is known to have been alive. It is null if nothing shows that the leadership has
 *     ended.
 * @param clock the id of the node from whose clock {@code toMs} is taken
 * @param dated whether {@code toMs} is the actual end, and not just the last sign of life
 * @param failed whether the leader itself failed, as opposed to handing over or losing its
 *     followers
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
     * Returns the last known leader, for the case that the recorded events do not reach back to any
     * election. An election timeout event names the leader that the node last heard from, and says
     * how long ago that was. This method takes the latest such contact. The start of the leadership
     * is unknown, so the returned period is just the 1 ms before that contact.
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
