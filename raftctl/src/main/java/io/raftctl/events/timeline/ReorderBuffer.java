package io.raftctl.events.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Puts journal events in order while raftctl keeps polling the nodes for new events. Nodes are not
 * polled at exactly the same moment, so an event can arrive one poll before its cause. This buffer
 * therefore holds each event back for up to one poll.
 */
public final class ReorderBuffer {
    private List<NodeEvent> held = new ArrayList<>();

    /** Adds the events of a poll, and returns the events that are now ready to print, in order. */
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
