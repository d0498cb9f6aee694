package io.raftctl.events.timeline;

import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads from a leader's journal the outages in which it stayed the leader. */
final class Stalls {
    private final List<Outage> ended = new ArrayList<>();
    private List<OutageFactor> faults = List.of();
    private @Nullable Outage open;
    private @Nullable NodeEvent lastReport;

    Stalls(TermEvents term, String leader) {
        boolean reports = term.ofLeader(EventType.QUORUM_CHANGED) != null;
        NodeEvent resigned = term.ofLeader(EventType.STEPPED_DOWN);
        List<NodeEvent> leading = term.all(e -> e.node().equals(leader)).stream()
                .takeWhile(e -> !e.is(EventType.STEPPED_DOWN) && !e.is(EventType.STARTED))
                .toList();
        for (NodeEvent e : leading) {
            if (e.is(EventType.QUORUM_CHANGED)) {
                read(e, e.commits(), e.blockedMs(), e.voterFaults());
            } else if (!reports && "no_space".equals(e.storageFault())) {
                // An older leader reports only its own disk.
                boolean room = e.is(EventType.STORAGE_RECOVERED);
                read(
                        e,
                        room,
                        open == null ? 0 : e.timeMs() - open.timeMs(),
                        room ? List.of() : List.of(new OutageFactor(leader, Kind.DISK_FULL)));
            } else if (e.is(EventType.PAUSED)
                    && open == null
                    && (resigned == null
                            || resigned.timeMs() - e.timeMs() > LeaderLoss.WAKING_MS)) {
                long ms = e.pausedMs();
                List<OutageFactor> pause = List.of(new OutageFactor(leader, Kind.PAUSED));
                ended.add(new Outage(
                        e.timeMs() - ms,
                        e.term(),
                        pause,
                        faults,
                        new Outage.End(e.timeMs(), e.term(), ms, pause)));
            }
        }
    }

    private void read(
            NodeEvent report, boolean commits, @Nullable Long blockedMs, List<OutageFactor> now) {
        if (!commits) {
            Outage soFar = open != null
                    ? open
                    : new Outage(
                            report.timeMs() - Objects.requireNonNullElse(blockedMs, 0L),
                            report.term(),
                            List.of(),
                            List.of(),
                            null);
            List<OutageFactor> began = soFar.began();
            if (began.isEmpty()) {
                began = faults.containsAll(now) ? now : without(now, faults);
            }
            open = new Outage(
                    soFar.timeMs(),
                    soFar.term(),
                    sharpened(began, now),
                    sharpened(
                            Stream.concat(soFar.prolonged().stream(), now.stream())
                                    .toList(),
                            now),
                    null);
        } else if (open != null) {
            ended.add(new Outage(
                    open.timeMs(),
                    open.term(),
                    open.began(),
                    open.prolonged(),
                    new Outage.End(
                            report.timeMs(),
                            report.term(),
                            blockedMs,
                            without(
                                    Stream.concat(open.began().stream(), open.prolonged().stream())
                                            .toList(),
                                    now))));
            open = null;
        } else if (!ended.isEmpty()
                && lastReport != null
                && lastReport.blockedMs() != null) {
            completeLast(without(faults, now));
        }
        faults = now;
        lastReport = report;
    }

    /** Commits can resume just before the leader learns which fault has ended. */
    private void completeLast(List<OutageFactor> over) {
        Outage last = ended.get(ended.size() - 1);
        Outage.End end = Objects.requireNonNull(last.end());
        if (end.by().isEmpty()) {
            ended.set(
                    ended.size() - 1,
                    new Outage(
                            last.timeMs(),
                            last.term(),
                            last.began(),
                            last.prolonged(),
                            new Outage.End(end.timeMs(), end.term(), end.durationMs(), over)));
        }
    }

    /** A leader may see that a voter stores nothing before it learns that its disk has stalled. */
    private static List<OutageFactor> sharpened(
            List<OutageFactor> factors, List<OutageFactor> now) {
        return factors.stream()
                .map(factor -> {
                    OutageFactor disk = new OutageFactor(factor.node(), Kind.DISK_STALLED);
                    return factor.kind() == Kind.BEHIND && now.contains(disk) ? disk : factor;
                })
                .toList();
    }

    private static List<OutageFactor> without(
            List<OutageFactor> factors, List<OutageFactor> others) {
        return factors.stream().filter(factor -> !others.contains(factor)).toList();
    }

    List<Outage> ended() {
        return ended;
    }

    /** Returns the outage that the leader did not see the end of, or null. */
    @Nullable
    Outage open() {
        return open;
    }

    /** Returns the time from the start of the open outage to {@code endMs}, or null if unknown. */
    @Nullable
    Long openUntil(long endMs, Testimony testimony) {
        return lastReport == null || !testimony.has(lastReport)
                ? null
                : (Long) (endMs
                        + testimony.ahead(lastReport.node())
                        - lastReport.timeMs()
                        + lastReport.numberOr("blockedMs", 0));
    }
}
