package io.raftctl.doctor;

import io.raftd.text.Deed;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A check of {@code raftctl doctor} that finds nodes whose wall clock is far from the median of all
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
            ClockOffset median = clocks.get((clocks.size() - 1) / 2);
            for (ClockOffset clock : clocks) {
                long apart = Math.abs(clock.offsetMs() - median.offsetMs());
                if (apart - clock.errorMs() - median.errorMs() > LIMIT_MS) {
                    String others = clocks.size() == 2 ? "that of " + median.node() : "the others";
                    findings.add(offset(clock, median, others));
                }
            }
        }
        return findings;
    }

    private static Finding offset(ClockOffset clock, ClockOffset median, String others) {
        long offset = clock.offsetMs() - median.offsetMs();
        return Finding.of(
                        FindingCode.CLOCK_OFFSET,
                        clock.node(),
                        "the clock of " + clock.node() + " is "
                                + Phrases.duration(Math.abs(offset))
                                + (offset > 0 ? " ahead of " : " behind ") + others,
                        Step.run("status", "-o", "json"))
                .first(Step.deed(
                        Deed.SET_CLOCK,
                        "synchronize that clock, for example with NTP",
                        clock.node()))
                .explained("Only the timestamps of events and log entries are affected.")
                .with("offsetMs", offset)
                .with("errorMs", clock.errorMs() + median.errorMs())
                .with("limitMs", LIMIT_MS);
    }
}
