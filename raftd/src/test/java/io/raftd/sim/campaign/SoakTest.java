package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.RunStatistics;
import io.raftd.testing.TestRun;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the simulator with fresh seeds, and prints totals every minute. */
@Tag("soak")
@Timeout(value = 365, unit = TimeUnit.DAYS)
class SoakTest {
    private static final int SEEDS = TestRun.scaled(2_000);
    private static final long EVENTS = 50_000L * SEEDS;
    private static final int TRACES = TestRun.scaled(200);

    @Test
    void seedProducesSameRunOnAnyJvm() throws Exception {
        List<String> traces = SimulationTraceTest.traces(TestRun.freshSeed(), TRACES);
        GateReport.section(
                "3-traces", "## Traces\n\n%d seeds: equal on two JVMs".formatted(traces.size()));
        assertThat(traces).hasSize(TRACES);
    }

    @Test
    void invariantsHoldForManySeeds() {
        long start = System.nanoTime();
        long[] nextLine = {start};
        RunStatistics totals = Campaign.run(
                Seeds.from(TestRun.freshSeed()),
                Runtime.getRuntime().availableProcessors(),
                new AimedCrashes()::simulate,
                t -> {
                    long now = System.nanoTime();
                    if (now >= nextLine[0]) {
                        nextLine[0] = now + TimeUnit.MINUTES.toNanos(1);
                        System.out.println(Seeds.describe(t, now - start));
                    }
                    return t.runs() >= SEEDS && t.events() >= EVENTS;
                });
        GateReport.section(
                "2-soak", "## Soak\n\n" + Seeds.describe(totals, System.nanoTime() - start));
        assertThat(totals.runs()).isPositive();
    }
}
