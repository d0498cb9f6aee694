package io.raftctl.events.timeline;

import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.AutopilotAction;
import io.raftd.names.EventType;
import io.raftd.names.MemberState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a node's journal says about the node itself, over a stretch in which its clock did not jump
 * and no event was dropped. All times are by that clock.
 */
final class Witness {
    /** A journal leaves out most repetitions of an event from this one on. */
    private static final int THINNED = Campaign.LAST_COUNTED_ATTEMPT;

    /** The events within this time of a {@code clock_jumped} event are already on the new clock. */
    private static final long JUMP_NOTICE_MS = 1000;

    /** A node reports a stalled disk when a write has taken at least this long. */
    private static final long STALL_NOTICE_MS = 2000;

    final String node;
    /** Whether this stretch follows a jump of the clock. */
    final boolean jumped;

    private final List<NodeEvent> events;
    private final NavigableMap<Long, Long> followed = new TreeMap<>();
    private final NavigableMap<Long, NodeEvent> starts = new TreeMap<>();
    private final Map<Kind, Long> open = new EnumMap<>(Kind.class);
    private final Map<Kind, NavigableMap<Long, Trouble>> troublesByEnd = new EnumMap<>(Kind.class);
    private long memberSinceMs = Long.MAX_VALUE;

    /** Whether a voter and a learner have shared the node's id, from each time on. */
    private final NavigableMap<Long, Boolean> sharesId = new TreeMap<>();

    /** A time in which the node was of no use. A crash is dated from the last event before it. */
    record Trouble(Kind kind, long fromMs, long toMs) {}

    private Witness(List<NodeEvent> events, boolean jumped) {
        this.events = events;
        this.jumped = jumped;
        NodeEvent previous = events.get(0);
        node = previous.node();
        Kind absence = Kind.DOWN;
        for (NodeEvent e : events) {
            if (e.is(EventType.STARTED)) {
                starts.put(e.seq(), e);
                List.copyOf(open.keySet()).forEach(kind -> close(kind, e));
                if (previous.seq() < e.seq()) {
                    add(new Trouble(absence, previous.timeMs(), e.timeMs()));
                }
                absence = Kind.DOWN;
            } else if (e.is(EventType.STOPPING)) {
                absence = Kind.STOPPED;
            } else if (absence != Kind.STOPPED) {
                // A node whose events are being left out may have run for much longer.
                absence = e.times() >= THINNED ? Kind.SILENT : Kind.DOWN;
            }
            read(e);
            previous = e;
        }
        open.forEach((kind, fromMs) -> add(new Trouble(kind, fromMs, Long.MAX_VALUE)));
    }

    /** Cuts one node's journal, in the order of its sequence numbers, into stretches. */
    static List<Witness> of(List<NodeEvent> journal) {
        List<Witness> stretches = new ArrayList<>();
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
                stretches.add(new Witness(journal.subList(from, cut), jumped));
                from = cut;
                jumped = jumps;
            }
        }
        stretches.add(new Witness(journal.subList(from, journal.size()), jumped));
        return stretches;
    }

    private void read(NodeEvent e) {
        if (e.term() > 0 || e.is(EventType.CONFIG_CHANGED)) {
            memberSinceMs = Math.min(memberSinceMs, e.timeMs());
        }
        if (e.is(EventType.CONFIG_CHANGED)) {
            sharesId.put(
                    e.timeMs(),
                    e.voters().contains(node) && e.learners().contains(node));
        }
        Kind disk = "stalled".equals(e.storageFault())
                ? Kind.DISK_STALLED
                : "no_space".equals(e.storageFault()) ? Kind.DISK_FULL : null;
        if ((e.is(EventType.LEADER_CHANGED) || e.is(EventType.LEADER_ELECTED))
                && e.leader() != null) {
            followed.putIfAbsent(e.term(), e.timeMs());
        } else if (e.is(EventType.PAUSED)) {
            add(new Trouble(Kind.PAUSED, e.timeMs() - e.pausedMs(), e.timeMs()));
        } else if (e.is(EventType.STORAGE_FAULT) && disk != null) {
            open.putIfAbsent(disk, e.timeMs() - (disk == Kind.DISK_STALLED ? STALL_NOTICE_MS : 0));
        } else if (e.is(EventType.STORAGE_RECOVERED) && disk != null) {
            close(disk, e);
        } else if (e.is(EventType.ENTRIES_LOST) || MemberState.REBUILDING.is(e.state())) {
            open.putIfAbsent(Kind.REBUILDING, e.timeMs());
        } else if (MemberState.DAMAGED.is(e.state())) {
            open.putIfAbsent(Kind.DAMAGED, e.timeMs());
        } else if (e.is(EventType.AUTOPILOT)
                && AutopilotAction.SET_ASIDE.is(e.action())) {
            close(Kind.DAMAGED, e);
            open.putIfAbsent(Kind.REBUILDING, e.timeMs());
        } else if (e.is(EventType.LOG_REBUILT)) {
            close(Kind.REBUILDING, e);
        }
    }

    private void close(Kind kind, NodeEvent end) {
        Long fromMs = open.remove(kind);
        if (fromMs != null) {
            add(new Trouble(kind, fromMs, end.timeMs()));
        }
    }

    private void add(Trouble trouble) {
        troublesByEnd
                .computeIfAbsent(trouble.kind, kind -> new TreeMap<>())
                .putIfAbsent(trouble.toMs, trouble);
    }

    /** Returns whether the event belongs to this stretch. */
    boolean has(NodeEvent e) {
        return e.node().equals(node) && events.get(0).seq() <= e.seq() && e.seq() <= last().seq();
    }

    /**
     * Returns whether the stretch has events from before and from after this time. The journal of a
     * learner says nothing about the voter that it is to replace.
     */
    boolean covers(long timeMs) {
        Map.Entry<Long, Boolean> shared = sharesId.floorEntry(timeMs);
        return memberSinceMs <= timeMs
                && timeMs <= last().timeMs()
                && (shared == null || !shared.getValue());
    }

    /**
     * Returns whether the process that ran before this event would record {@code quorum_changed} as
     * a leader. The releases that do so also name their feature level when they start.
     */
    boolean reportedQuorumBefore(NodeEvent e) {
        Map.Entry<Long, NodeEvent> start = starts.lowerEntry(e.seq());
        return start != null && start.getValue().namesFeatureLevel();
    }

    NodeEvent last() {
        return events.get(events.size() - 1);
    }

    /** Returns when the node first knew the leader, by term. */
    NavigableMap<Long, Long> followed() {
        return followed;
    }

    List<Trouble> troubles(long fromMs, long toMs) {
        List<Trouble> found = new ArrayList<>();
        for (NavigableMap<Long, Trouble> ofKind : troublesByEnd.values()) {
            for (Trouble trouble : ofKind.tailMap(fromMs, true).values()) {
                if (trouble.fromMs > toMs) {
                    break;
                }
                found.add(trouble);
            }
        }
        return found;
    }
}
