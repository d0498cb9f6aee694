package io.raftctl.cluster.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Puts the nodes' events, such as votes, in order while raftctl prints them live. raftctl fetches
 * the new events of all nodes in repeated rounds, called polls. Within a poll, it does not ask all
 * nodes at exactly the same moment, so an event can arrive one poll before the event that caused
 * it. This buffer therefore holds each event back until the next poll at the latest.
 */
public final class ReorderBuffer {
    private List<NodeEvent> held = new ArrayList<>();

    /**
     * Takes the events that one poll has fetched, and returns the events that are ready to print,
     * in order. Those are the events that were held back from the previous poll, and any new events
     * that belong before one of them.
     */
    public List<NodeEvent> next(List<NodeEvent> found) {
        Set<NodeEvent> due = new HashSet<>(held);
        List<NodeEvent> all = new ArrayList<>(held);
        all.addAll(found);
        List<NodeEvent> ordered = EventOrder.ordered(all);
        int end = 0;
        for (int i = 0; i < ordered.size(); i++) {
            if (due.contains(ordered.get(i))) {
                end = i + 1;
            }
        }
        held = new ArrayList<>(ordered.subList(end, ordered.size()));
        return List.copyOf(ordered.subList(0, end));
    }
}
