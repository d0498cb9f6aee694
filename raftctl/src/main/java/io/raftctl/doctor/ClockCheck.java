package io.raftctl.doctor;

import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A check of {@code raftctl doctor} that finds nodes whose wall clock is far from that of most
 * nodes. A wrong wall clock affects only the timestamps in event journals, logs and snapshots.
 * Sessions and timeouts use monotonic clocks.
 */
final class ClockCheck implements DoctorCheck {
    private static final long LIMIT_MS = 500;

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<ClockOffset> clocks = new ArrayList<>(facts.clocks());
        clocks.sort(Comparator.comparingLong(ClockOffset::offsetMs));
        List<Finding> findings = new ArrayList<>();
        if (clocks.size() > 1) {
            ClockOffset reference = reference(clocks);
            for (ClockOffset clock : clocks) {
                if (differ(clock, reference)) {
                    String others =
                            clocks.size() == 2 ? "that of " + reference.node() : "the others";
                    findings.add(offset(clock, reference, others));
                }
            }
        }
        return findings;
    }

    /** Returns the clock with which the fewest differ. In a tie, this machine's clock decides. */
    private static ClockOffset reference(List<ClockOffset> clocks) {
        return Collections.min(
                clocks,
                Comparator.<ClockOffset>comparingLong(clock -> clocks.stream()
                                .filter(other -> differ(clock, other))
                                .count())
                        .thenComparingLong(clock -> Math.abs(clock.offsetMs())));
    }

    private static boolean differ(ClockOffset one, ClockOffset other) {
        return Math.abs(one.offsetMs() - other.offsetMs()) - one.errorMs() - other.errorMs()
                > LIMIT_MS;
    }

    private static Finding offset(ClockOffset clock, ClockOffset reference, String others) {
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
