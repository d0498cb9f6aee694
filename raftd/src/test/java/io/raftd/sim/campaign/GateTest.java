package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.RunStatistics;
import io.raftd.testing.TestRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Simulates until every fault and every crash point has occurred, for the {@link GateReport}. */
@Tag("gate")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class GateTest {
    private static final int LEAST_SEEDS = 200;
    private static final int MOST_SEEDS = 5_000;

    @Test
    void invariantsHoldUnderEveryFaultAndCrash() {
        long start = System.nanoTime();
        RunStatistics totals = Campaign.run(
                Seeds.from(TestRun.seed(1)),
                Runtime.getRuntime().availableProcessors(),
                t -> t.runs() >= MOST_SEEDS
                        || t.runs() >= LEAST_SEEDS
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
