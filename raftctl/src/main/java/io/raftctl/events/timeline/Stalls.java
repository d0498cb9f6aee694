package io.raftctl.events.timeline;

import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The intervals in which a leader stayed but could not commit, according to its own journal. */
final class Stalls {
    private final List<Report> reports = new ArrayList<>();
    private final List<Outage> ended = new ArrayList<>();
    private @Nullable Outage open;

    /** What the leader knew of its quorum, from this event on. */
    private record Report(NodeEvent event, boolean commits, List<OutageFactor> faults) {
        long blockedSinceMs() {
            return event.timeMs() - Objects.requireNonNullElse(event.blockedMs(), 0L);
        }
    }

    /** Reads the stalls. {@code replaced} tells whether another node led at an event's time. */
    Stalls(WonElection election, Predicate<NodeEvent> replaced) {
        read(election.events(), election.leader(), replaced);
        int first = 0;
        for (int i = 0; i < reports.size(); i++) {
            if (reports.get(i).commits) {
                if (first < i) {
                    ended.add(stall(first, i));
                }
                first = i + 1;
            }
        }
        if (first < reports.size()) {
            open = stall(first, reports.size());
        }
        ended.sort(Comparator.comparingLong(Outage::timeMs));
    }

    private void read(TermEvents term, String leader, Predicate<NodeEvent> replaced) {
        boolean reportsQuorum = term.ofLeader(EventType.QUORUM_CHANGED) != null;
        NodeEvent resigned = term.ofLeader(EventType.STEPPED_DOWN);
        for (NodeEvent e : term.all(each -> each.node().equals(leader))) {
            if (e.is(EventType.STEPPED_DOWN) || e.is(EventType.STARTED)) {
                break;
            } else if (e.is(EventType.QUORUM_CHANGED)) {
                reports.add(new Report(e, e.commits(), e.voterFaults()));
            } else if (!reportsQuorum && "no_space".equals(e.storageFault())) {
                // A leader of release 1.0.0 reports only its own disk.
                boolean room = e.is(EventType.STORAGE_RECOVERED);
                OutageFactor full = new OutageFactor(leader, Kind.DISK_FULL);
                reports.add(new Report(e, room, room ? List.of() : List.of(full)));
            } else if (e.is(EventType.PAUSED)
                    && !replaced.test(e)
                    && (reports.isEmpty() || reports.get(reports.size() - 1).commits)
                    && (resigned == null
                            || resigned.timeMs() - e.timeMs() > LeaderLoss.WAKING_MS)) {
                List<OutageFactor> pause = List.of(new OutageFactor(leader, Kind.PAUSED));
                List<OutageFactor> others = faultsBefore(reports.size());
                Outage.End end = new Outage.End(e.timeMs(), e.term(), e.pausedMs(), pause);
                ended.add(new Outage(e.timeMs() - e.pausedMs(), e.term(), pause, others, end));
            }
        }
    }

    private List<OutageFactor> faultsBefore(int report) {
        return report == 0 ? List.of() : reports.get(report - 1).faults;
    }

    /** Returns the stall from the report at {@code first} to the one at {@code end}, if any. */
    private Outage stall(int first, int end) {
        List<OutageFactor> began = List.of();
        List<OutageFactor> all = new ArrayList<>();
        for (int i = first; i < end; i++) {
            List<OutageFactor> faults = reports.get(i).faults;
            if (began.isEmpty()) {
                List<OutageFactor> added = without(faults, faultsBefore(i));
                began = added.isEmpty() ? faults : added;
            }
            all.addAll(faults);
        }
        all.addAll(0, began);
        List<OutageFactor> named = precise(all, all);
        Report start = reports.get(first);
        return new Outage(
                start.blockedSinceMs(),
                start.event.term(),
                precise(began, all),
                named,
                end < reports.size() ? end(start, end, named) : null);
    }

    private Outage.End end(Report start, int end, List<OutageFactor> faults) {
        Report resumed = reports.get(end);
        List<OutageFactor> over = without(faults, resumed.faults);
        if (over.isEmpty() && end + 1 < reports.size() && reports.get(end + 1).commits) {
            // Commits can resume just before the leader learns which fault has ended.
            over = without(resumed.faults, reports.get(end + 1).faults);
        }
        NodeEvent e = resumed.event;
        long ms = Objects.requireNonNullElse(e.blockedMs(), e.timeMs() - start.blockedSinceMs());
        return new Outage.End(e.timeMs(), e.term(), ms, over);
    }

    /** Names the stalled disk of a voter that at first only seemed to be behind. */
    private static List<OutageFactor> precise(List<OutageFactor> factors, List<OutageFactor> all) {
        return factors.stream()
                .map(factor -> {
                    OutageFactor disk = new OutageFactor(factor.node(), Kind.DISK_STALLED);
                    return factor.kind() == Kind.BEHIND && all.contains(disk) ? disk : factor;
                })
                .distinct()
                .toList();
    }

    private static List<OutageFactor> without(List<OutageFactor> all, List<OutageFactor> others) {
        return all.stream().filter(factor -> !others.contains(factor)).toList();
    }

    List<Outage> ended() {
        return ended;
    }

    /** Returns the stall that the leader did not see the end of, or null. */
    @Nullable
    Outage open() {
        return open;
    }

    /** Returns the time from the start of the open stall to {@code endMs}, or null if unknown. */
    @Nullable
    Long openUntil(long endMs, AlignedJournals journals) {
        Report last = reports.get(reports.size() - 1);
        return journals.has(last.event)
                ? (Long) (endMs + journals.ahead(last.event.node()) - last.blockedSinceMs())
                : null;
    }
}
