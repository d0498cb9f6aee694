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

    private long memberSinceMs = Long.MAX_VALUE;

    /**
     * Whether a voter and a learner both had this node's id, keyed by the time of each
     * configuration change. Two members share an id after a voter has lost its disk: the restarted
     * node joins as a learner, and later replaces the voter.
     */
    private final NavigableMap<Long, Boolean> sharesId = new TreeMap<>();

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
        return e.node().equals(node)
                && events.getFirst().seq() <= e.seq()
                && e.seq() <= last().seq();
    }

    /**
     * Returns whether the span shows what this member was doing at {@code timeMs}. For that, the
     * span must have events from before and after that time, and the node must have joined the
     * cluster by then.
     *
     * <p>The result is also false while a voter that has lost its disk and the learner that will
     * replace it share the node's id. The journal is then the learner's, and says nothing about the
     * voter.
     */
    boolean covers(long timeMs) {
        Map.Entry<Long, Boolean> shared = sharesId.floorEntry(timeMs);
        return memberSinceMs <= timeMs
                && timeMs <= last().timeMs()
                && (shared == null || !shared.getValue());
    }

    private NodeEvent last() {
        return events.getLast();
    }

    /** Returns, for each term, the time at which the node first knew that term's leader. */
    NavigableMap<Long, Long> followed() {
        return followed;
    }
}
