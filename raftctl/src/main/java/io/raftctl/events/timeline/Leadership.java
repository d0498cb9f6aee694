package io.raftctl.events.timeline;

import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The interval in which a node led.
 *
 * @param fromMs when it is first known to have led
 * @param toMs when it was lost, or else its last sign of life. Null if nothing shows a loss.
 * @param clock the node by whose clock {@code toMs} is given
 * @param dated whether the journals decide when it was lost
 * @param failed whether the node itself failed, rather than gave way or lost its voters
 */
public record Leadership(
        String node,
        long term,
        long fromMs,
        @Nullable Long toMs,
        String clock,
        boolean dated,
        boolean failed) {
    /** Returns what the timeouts show of a leader whose election has left the journals. */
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
