package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds nodes whose wall clock is far from that of most nodes. A wrong wall clock affects only the
 * timestamps in event journals, logs and snapshots. Sessions and timeouts use monotonic clocks.
 */
final class ClockCheck implements Rule {
    private static final long LIMIT_MS = 500;

    private record Clock(String node, long offsetMs, long errorMs) {}

    @Override
    public List<Finding> examine(ClusterView view) {
        List<Clock> clocks = clocks(view);
        if (clocks.size() < 2) {
            return List.of();
        }
        Clock reference = reference(clocks);
        String others = clocks.size() == 2 ? "that of " + reference.node() : "the others";
        return clocks.stream()
                .filter(clock -> differ(clock, reference))
                .map(clock -> offset(clock, reference, others))
                .toList();
    }

    /** Returns whether clocks seem to differ, even if a slow answer could explain that. */
    static boolean seemToDiffer(ClusterView view) {
        List<Clock> clocks = clocks(view);
        return !clocks.isEmpty()
                && clocks.getLast().offsetMs - clocks.getFirst().offsetMs > LIMIT_MS;
    }

    /** Returns the clocks of the members, the earliest first. */
    private static List<Clock> clocks(ClusterView view) {
        return view.members().stream()
                .flatMap(node -> Stream.ofNullable(node.clock())
                        .map(clock -> new Clock(node.name(), clock.ms(), clock.errorMs())))
                .sorted(Comparator.comparingLong(Clock::offsetMs))
                .toList();
    }

    /** Returns the clock with which the fewest differ. In a tie, this machine's clock decides. */
    private static Clock reference(List<Clock> clocks) {
        return Collections.min(
                clocks,
                Comparator.<Clock>comparingLong(clock -> clocks.stream()
                                .filter(other -> differ(clock, other))
                                .count())
                        .thenComparingLong(clock -> Math.abs(clock.offsetMs())));
    }

    private static boolean differ(Clock one, Clock other) {
        return Math.abs(one.offsetMs() - other.offsetMs()) - one.errorMs() - other.errorMs()
                > LIMIT_MS;
    }

    private static Finding offset(Clock clock, Clock reference, String others) {
        long offset = clock.offsetMs() - reference.offsetMs();
        return Finding.of(
                        FindingCode.CLOCK_OFFSET,
                        clock.node(),
                        "the clock of " + clock.node() + " is "
                                + Phrases.duration(Math.abs(offset))
                                + (offset > 0 ? " ahead of " : " behind ") + others,
                        Step.run("status", "-o", "json"))
                .first(Step.manual(
                        ManualAction.SET_CLOCK,
                        "synchronize that clock, for example with NTP",
                        clock.node()))
                .explained("Only the timestamps of events and log entries are affected.")
                .groupedBy(Phrases.duration(Math.abs(offset)), offset > 0)
                .with("offsetMs", offset)
                .with("errorMs", clock.errorMs() + reference.errorMs())
                .with("limitMs", LIMIT_MS);
    }
}
