package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.RunStatistics;
import io.raftd.testing.TestRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Simulates until every fault has occurred, with a crash at every point that a node reaches. */
@Tag("gate")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class GateTest {
    private static final int LEAST_RUNS = 300;
    private static final int MOST_RUNS = 5_000;

    @Test
    void invariantsHoldUnderEveryFaultAndCrash() {
        long start = System.nanoTime();
        RunStatistics totals = Campaign.run(
                Seeds.from(TestRun.seed(1)),
                Runtime.getRuntime().availableProcessors(),
                new AimedCrashes()::simulate,
                t -> t.runs() >= MOST_RUNS
                        || t.runs() >= LEAST_RUNS
                                && t.missing().isEmpty()
                                && t.uncoveredCrashPoints().isEmpty());
        GateReport.section(
                "1-seeds", "## Seeds\n\n" + Seeds.describe(totals, System.nanoTime() - start));
        assertThat(totals.missing()).as("faults that were never injected").isEmpty();
        assertThat(totals.uncoveredCrashPoints())
                .as("file operations during which no node has crashed")
                .isEmpty();
    }
}
