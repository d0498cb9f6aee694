package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A continuous part of one node's journal in which the node's clock did not jump and no event was
 * dropped. The <i>journal</i> is the list of events, such as votes and restarts, that the node
 * records with times from its own clock. Within a span, times can be compared with each other, and
 * no event is missing.
 */
final class JournalSpan {
    /**
     * How long a node may take to notice that its clock has jumped. In the meantime it may record
     * other events, which precede the {@code clock_jumped} event but already have times from the
     * new clock. So the events just before {@code clock_jumped} go into the new span if their times
     * differ from its time by no more than this.
     *
     * <p>The same value also detects unrecorded jumps: the clock counts as having jumped if an
     * event's time is earlier than the previous event's by more than this.
     */
    private static final long JUMP_NOTICE_MS = 1000;

    final String node;
    final NodeIntervals intervals;
    /** Whether this span follows a jump of the clock. */
    final boolean jumped;

    private final List<NodeEvent> events;
    private final NavigableMap<Long, Long> followed = new TreeMap<>();

    /**
     * Whether the node was the member of its name, keyed by the time of each change. It is not
     * while it waits to be added. Nor is it while a voter and a learner share its id: after a voter
     * has lost its disk, the restarted node joins as a learner, and later replaces the voter.
     */
    private final NavigableMap<Long, Boolean> isMember = new TreeMap<>();

    private boolean waits = true;

    private JournalSpan(List<NodeEvent> events, boolean jumped) {
        this.events = events;
        this.jumped = jumped;
        node = events.getFirst().node();
        intervals = new NodeIntervals(events);
        events.forEach(this::read);
    }

    /**
     * Splits one node's journal into spans. The events must be sorted by their sequence numbers.
     */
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
        if (e.is(EventType.CONFIG_CHANGED)) {
            isMember.put(e.timeMs(), !e.voters().contains(node) || !e.learners().contains(node));
            waits = false;
        } else if (e.is(EventType.STARTED) && e.term() == 0) {
            isMember.put(e.timeMs(), false);
            waits = true;
        } else if (e.term() > 0 && waits) {
            isMember.put(e.timeMs(), true);
            waits = false;
        }
        if ((e.is(EventType.LEADER_CHANGED) || e.is(EventType.LEADER_ELECTED))
                && e.leader() != null) {
            followed.putIfAbsent(e.term(), e.timeMs());
        }
    }

    /** Returns whether the event belongs to this span. */
    boolean has(NodeEvent e) {
        return e.node().equals(node)
                && events.getFirst().seq() <= e.seq()
                && e.seq() <= last().seq();
    }

    /**
     * Returns whether the span shows what this member was doing at {@code timeMs}. For that, the
     * span must have events from before and after that time, and the node must have been the member
     * of its name.
     */
    boolean covers(long timeMs) {
        Map.Entry<Long, Boolean> member = isMember.floorEntry(timeMs);
        return member != null && member.getValue() && timeMs <= last().timeMs();
    }

    private NodeEvent last() {
        return events.getLast();
    }

    /** Returns, for each term, the time at which the node first knew that term's leader. */
    NavigableMap<Long, Long> followed() {
        return followed;
    }
}
