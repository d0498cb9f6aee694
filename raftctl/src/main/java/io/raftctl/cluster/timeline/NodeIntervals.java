package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.OutageFactor.Kind;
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
 * Finds the periods in which a node had a fault: it was down, stopped or paused, its disk was
 * stalled or full, or its log was damaged or being rebuilt. The evidence is the node's own
 * <i>journal</i>, the list of events, such as restarts and votes, that it records. The events must
 * come from a part of the journal in which the node's clock did not jump.
 */
final class NodeIntervals {
    /**
     * A node reports a stalled disk only when a write has taken at least this long, so the stall is
     * taken to have begun this long before the report.
     */
    private static final long STALL_NOTICE_MS = 2000;

    private final Map<Kind, Long> open = new EnumMap<>(Kind.class);
    private final Map<Kind, NavigableMap<Long, Fault>> faultsByEnd = new EnumMap<>(Kind.class);

    /**
     * One period in which the node had a fault. {@code toMs} is Long.MAX_VALUE if the journal shows
     * no end. A crash is not recorded, so a DOWN period begins at the node's last event before it
     * started again.
     */
    record Fault(Kind kind, long fromMs, long toMs) {}

    NodeIntervals(List<NodeEvent> events) {
        NodeEvent previous = events.getFirst();
        Kind absence = Kind.DOWN;
        for (NodeEvent e : events) {
            if (e.is(EventType.STARTED)) {
                List.copyOf(open.keySet()).forEach(kind -> close(kind, e));
                if (previous.seq() < e.seq()) {
                    // The copy of a lost journal may end while its node was still running.
                    boolean unknown = absence == Kind.DOWN && e.term() == 0 && previous.term() > 0;
                    add(new Fault(unknown ? Kind.SILENT : absence, previous.timeMs(), e.timeMs()));
                }
                absence = Kind.DOWN;
            } else if (e.is(EventType.STOPPING)) {
                absence = Kind.STOPPED;
            } else if (absence != Kind.STOPPED) {
                // If the next event turns out to be a start, the node has crashed at some point
                // after this event. Decide how to classify the gap between the two. Normally the
                // node counts as DOWN for all of it. But a node that has lost several elections in
                // a row records only a few of its further attempts, so it may have kept running for
                // most of the gap. It then counts as SILENT, which means that its state is unknown.
                absence = e.times() >= Campaign.LAST_COUNTED_ATTEMPT ? Kind.SILENT : Kind.DOWN;
            }
            read(e);
            previous = e;
        }
        if (absence == Kind.STOPPED) {
            open.put(absence, previous.timeMs());
        }
        open.forEach((kind, fromMs) -> add(new Fault(kind, fromMs, Long.MAX_VALUE)));
    }

    private void read(NodeEvent e) {
        Kind disk = "stalled".equals(e.storageFault())
                ? Kind.DISK_STALLED
                : "no_space".equals(e.storageFault()) ? Kind.DISK_FULL : null;
        if (e.is(EventType.PAUSED)) {
            add(new Fault(Kind.PAUSED, e.timeMs() - e.pausedMs(), e.timeMs()));
        } else if (e.is(EventType.STORAGE_FAULT) && disk != null) {
            open.putIfAbsent(disk, e.timeMs() - (disk == Kind.DISK_STALLED ? STALL_NOTICE_MS : 0));
        } else if (e.is(EventType.STORAGE_RECOVERED) && disk != null) {
            close(disk, e);
        } else if (e.is(EventType.ENTRIES_LOST) || MemberState.REBUILDING.is(e.state())) {
            open.putIfAbsent(Kind.REBUILDING, e.timeMs());
        } else if (MemberState.DAMAGED.is(e.state())) {
            open.putIfAbsent(Kind.DAMAGED, e.timeMs());
        } else if (e.is(EventType.AUTOPILOT) && AutopilotAction.SET_ASIDE.is(e.action())) {
            close(Kind.DAMAGED, e);
            open.putIfAbsent(Kind.REBUILDING, e.timeMs());
        } else if (e.is(EventType.LOG_REBUILT)) {
            close(Kind.REBUILDING, e);
        }
    }

    private void close(Kind kind, NodeEvent end) {
        Long fromMs = open.remove(kind);
        if (fromMs != null) {
            add(new Fault(kind, fromMs, end.timeMs()));
        }
    }

    private void add(Fault fault) {
        faultsByEnd
                .computeIfAbsent(fault.kind, kind -> new TreeMap<>())
                .putIfAbsent(fault.toMs, fault);
    }

    /** Returns the faults that overlap the time from {@code fromMs} to {@code toMs}. */
    List<Fault> faults(long fromMs, long toMs) {
        List<Fault> found = new ArrayList<>();
        for (NavigableMap<Long, Fault> ofKind : faultsByEnd.values()) {
            for (Fault fault : ofKind.tailMap(fromMs, true).values()) {
                if (fault.fromMs > toMs) {
                    break;
                }
                found.add(fault);
            }
        }
        return found;
    }
}
