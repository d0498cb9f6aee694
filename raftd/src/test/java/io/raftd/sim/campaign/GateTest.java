package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.RunStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The long simulator tests that every release must pass: thousands of seeds, and determinism. The
 * results go to the {@link GateReport}.
 */
@Tag("gate")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class GateTest {
    private static final int SEEDS = 2_000;
    private static final long EVENTS = 100_000_000;
    private static final int FIXED = 1_000;
    private static final int TRACES = 200;

    @Test
    void invariantsHoldForManySeeds() {
        long start = System.nanoTime();
        RunStatistics totals = Campaign.run(
                Seeds.fixedThenFresh(FIXED),
                Runtime.getRuntime().availableProcessors(),
                t -> t.runs() >= SEEDS && t.events() >= EVENTS);
        GateReport.section(
                "1-seeds", "## Seeds\n\n" + Seeds.describe(totals, System.nanoTime() - start));
        assertThat(totals.missing()).as("faults that were never injected").isEmpty();
        assertThat(totals.uncoveredCrashPoints())
                .as("file operations during which no node has crashed")
                .isEmpty();
    }

    @Test
    void seedProducesSameRunOnAnyJvm() throws Exception {
        List<String> traces = SimulationTraceTest.traces(TRACES);
        GateReport.section(
                "3-traces", "## Traces\n\n%d seeds: equal on two JVMs".formatted(traces.size()));
        assertThat(traces).hasSize(TRACES);
    }
}
