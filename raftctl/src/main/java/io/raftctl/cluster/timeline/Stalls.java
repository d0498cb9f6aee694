package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds a leader's <i>stalls</i>: the periods in which it remained the leader but could not commit,
 * for example because too many disks were full or its process was paused. The evidence is the
 * leader's <i>journal</i>, its local list of events. There the leader records a <i>report</i>
 * whenever it becomes able or unable to commit, or the faults of its voters change.
 */
final class Stalls {
    private final AlignedJournals journals;
    private final List<Report> reports = new ArrayList<>();
    private final List<Outage> ended = new ArrayList<>();
    private @Nullable Outage open;

    /**
     * One report in the leader's journal: whether the leader can commit, and which faults the
     * voters have. It stays true from the time of its event until the next report.
     */
    private record Report(NodeEvent event, boolean commits, List<OutageFactor> faults) {
        long blockedSinceMs() {
            return event.timeMs() - Objects.requireNonNullElse(event.blockedMs(), 0L);
        }
    }

    /**
     * Finds the stalls that the winner of {@code election} had during its term.
     *
     * @param journals show why a voter did not answer the leader
     * @param replaced tests whether another node had already been elected at the time of a given
     *     event. A pause of the leader's process is not counted as a stall if it ended after such
     *     an election, because the node did not remain the leader.
     */
    Stalls(WonElection election, AlignedJournals journals, Predicate<NodeEvent> replaced) {
        this.journals = journals;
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
        NodeEvent resigned = term.ofLeader(EventType.STEPPED_DOWN);
        for (NodeEvent e : term.all(each -> each.node().equals(leader))) {
            if (e.is(EventType.STEPPED_DOWN) || e.is(EventType.STARTED)) {
                break;
            } else if (e.is(EventType.QUORUM_CHANGED)) {
                reports.add(new Report(
                        e,
                        e.commits(),
                        e.voterFaults().stream()
                                .map(fault -> explained(fault, e))
                                .distinct()
                                .toList()));
            } else if (e.is(EventType.PAUSED)
                    && !replaced.test(e)
                    && (reports.isEmpty() || reports.getLast().commits)
                    && (resigned == null
                            || resigned.timeMs() - e.timeMs() > LeaderLoss.WAKING_MS)) {
                List<OutageFactor> pause = List.of(new OutageFactor(leader, Kind.PAUSED));
                List<OutageFactor> others = faultsBefore(reports.size());
                Outage.End end = new Outage.End(e.timeMs(), e.term(), e.pausedMs(), pause);
                ended.add(new Outage(e.timeMs() - e.pausedMs(), e.term(), pause, others, end));
            }
        }
    }

    /** Replaces what the leader saw of a voter with the stop or pause in that voter's journal. */
    private OutageFactor explained(OutageFactor seen, NodeEvent report) {
        if (seen.kind() != Kind.SILENT && seen.kind() != Kind.BEHIND || !journals.has(report)) {
            return seen;
        }
        long ms = journals.timeMs(report);
        return journals.faults(seen.node(), ms - LeaderLoss.WAKING_MS, ms).stream()
                .filter(fault -> fault.kind() == Kind.STOPPED || fault.kind() == Kind.PAUSED)
                .map(fault -> new OutageFactor(seen.node(), fault.kind()))
                .findFirst()
                .orElse(seen);
    }

    private List<OutageFactor> faultsBefore(int report) {
        return report == 0 ? List.of() : reports.get(report - 1).faults;
    }

    /**
     * Returns the stall that begins with {@code reports.get(first)} and ends with
     * {@code reports.get(end)}. If {@code end} equals the number of reports, the stall has no end.
     */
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
            // The report that commits have resumed still lists all the faults. Commits can resume
            // just before the leader learns which fault has ended, so look for a fault that has
            // disappeared in the following report.
            over = without(resumed.faults, reports.get(end + 1).faults);
        }
        NodeEvent e = resumed.event;
        long ms = Objects.requireNonNullElse(e.blockedMs(), e.timeMs() - start.blockedSinceMs());
        return new Outage.End(e.timeMs(), e.term(), ms, over);
    }

    /**
     * Returns {@code factors} with a more precise fault where one is known. BEHIND (slow to
     * acknowledge entries) is replaced with DISK_STALLED for each voter that has DISK_STALLED in
     * {@code all}. This is needed because the leader sees a voter fall behind before it learns that
     * the voter's disk is the reason.
     */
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

    /**
     * Returns the stall that has not ended, because the leader never reported that it could commit
     * again. Returns null if there is none.
     */
    @Nullable
    Outage open() {
        return open;
    }

    /**
     * Returns how many ms lie between the start of the unfinished stall ({@link #open}) and
     * {@code endMs}, which is a time on the common clock of the {@link AlignedJournals}. Returns
     * null if the leader's times cannot be converted.
     */
    @Nullable
    Long openUntil(long endMs) {
        Report last = reports.getLast();
        return journals.has(last.event)
                ? (Long) (endMs + journals.ahead(last.event.node()) - last.blockedSinceMs())
                : null;
    }
}
