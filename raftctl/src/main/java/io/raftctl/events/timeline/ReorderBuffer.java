package io.raftctl.events.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Events that come in as they happen, look by look. The nodes are not all asked at the same moment,
 * so what one look has found is told only after the next one, with what belongs before it.
 */
public final class ReorderBuffer {
    private List<NodeEvent> held = new ArrayList<>();

    /** What is to be told now, in order, when a look has found these. */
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
