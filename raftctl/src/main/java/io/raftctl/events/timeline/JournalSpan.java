package io.raftctl.events.timeline;

import io.raftd.names.EventType;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A part of one node's event journal in which the node's clock did not jump and no event was
 * dropped. Within a span, times can be compared with each other, and nothing that the node recorded
 * is missing.
 */
final class JournalSpan {
    /**
     * How long a node may take to notice a jump of its clock. The node may record other events
     * before it records {@code clock_jumped}. So the preceding events whose times are within this
     * distance of that event's time are taken to be on the new clock already, and belong to the new
     * span. A timestamp that goes back by more than this also counts as a jump.
     */
    private static final long JUMP_NOTICE_MS = 1000;

    final String node;
    final NodeIntervals intervals;
    /** Whether this span follows a jump of the clock. */
    final boolean jumped;

    private final List<NodeEvent> events;
    private final NavigableMap<Long, Long> followed = new TreeMap<>();

    private long memberSinceMs = Long.MAX_VALUE;

    /**
     * For the time of each configuration change, whether the new configuration has both a voter and
     * a learner with this node's id. That happens while a node with a new disk is replacing its
     * former self.
     */
    private final NavigableMap<Long, Boolean> sharesId = new TreeMap<>();

    private JournalSpan(List<NodeEvent> events, boolean jumped) {
        this.events = events;
        this.jumped = jumped;
        node = events.get(0).node();
        intervals = new NodeIntervals(events);
        events.forEach(this::read);
    }

    /** Cuts one node's journal, in the order of its sequence numbers, into spans. */
    static List<JournalSpan> of(List<NodeEvent> journal) {
        List<JournalSpan> spans = new ArrayList<>();
        int from = 0;
        boolean jumped = false;
        for (int i = 1; i < journal.size(); i++) {
            NodeEvent e = journal.get(i);
            boolean jumps = e.is(EventType.CLOCK_JUMPED)
                    || e.timeMs() < journal.get(i - 1).timeMs() - JUMP_NOTICE_MS;
            int cut = i;
            while (jumps
                    && cut > from
                    && Math.abs(e.timeMs() - journal.get(cut - 1).timeMs()) <= JUMP_NOTICE_MS) {
                cut--;
            }
            if (cut > from && (jumps || e.is(EventType.EVENTS_DROPPED))) {
                spans.add(new JournalSpan(journal.subList(from, cut), jumped));
                from = cut;
                jumped = jumps;
            }
        }
        spans.add(new JournalSpan(journal.subList(from, journal.size()), jumped));
        return spans;
    }

    private void read(NodeEvent e) {
        if (e.term() > 0 || e.is(EventType.CONFIG_CHANGED)) {
            memberSinceMs = Math.min(memberSinceMs, e.timeMs());
        }
        if (e.is(EventType.CONFIG_CHANGED)) {
            sharesId.put(e.timeMs(), e.voters().contains(node) && e.learners().contains(node));
        }

        if ((e.is(EventType.LEADER_CHANGED) || e.is(EventType.LEADER_ELECTED))
                && e.leader() != null) {
            followed.putIfAbsent(e.term(), e.timeMs());
        }
    }

    /** Returns whether the event belongs to this span. */
    boolean has(NodeEvent e) {
        return e.node().equals(node) && events.get(0).seq() <= e.seq() && e.seq() <= last().seq();
    }

    /**
     * Returns whether the span shows what this member was doing at a time: it must have events from
     * before and after that time, and the node must have joined the cluster by then.
     *
     * <p>It returns false while a voter and a learner share the node's id. The journal is then that
     * of the learner, and says nothing about the voter that it will replace.
     */
    boolean covers(long timeMs) {
        Map.Entry<Long, Boolean> shared = sharesId.floorEntry(timeMs);
        return memberSinceMs <= timeMs
                && timeMs <= last().timeMs()
                && (shared == null || !shared.getValue());
    }

    private NodeEvent last() {
        return events.get(events.size() - 1);
    }

    /** Returns, for each term, the time at which the node first knew that term's leader. */
    NavigableMap<Long, Long> followed() {
        return followed;
    }
}
