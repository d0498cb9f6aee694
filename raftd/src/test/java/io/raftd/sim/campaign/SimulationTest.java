package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.Fault;
import io.raftd.sim.RunStatistics;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Violation;
import io.raftd.testing.TestRun;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator with a few seeds, or only with the one that {@code -Dseed} names. */
class SimulationTest {
    private static final int LEAST = 40;
    private static final int MOST = 200;
    private static final int QUICK = 3;

    @Test
    void invariantsHoldUnderFaults() {
        Long seed = Long.getLong("seed");
        if (seed != null) {
            replay(SimPlan.random(seed));
            return;
        }
        RunStatistics totals =
                Campaign.run(LongStream.rangeClosed(1, QUICK).iterator(), 1, t -> false);
        assertThat(totals.runs()).isEqualTo(QUICK);
    }

    @Test
    @Tag("slow")
    void invariantsHoldUnderEveryFault() {
        long start = System.nanoTime();
        RunStatistics totals = Campaign.run(
                Seeds.from(TestRun.seed(1)),
                1,
                t -> t.runs() >= MOST || t.runs() >= LEAST && t.missing().isEmpty());
        System.out.println(Seeds.describe(totals, System.nanoTime() - start));
        assertThat(totals.missing()).as("faults that were never injected").isEmpty();
    }

    private static void replay(SimPlan drawn) {
        String only = System.getProperty("sim.faults");
        SimPlan plan = only == null ? drawn : drawn.withFaults(faults(only));
        String crashes = System.getProperty("sim.crashes");
        if (crashes != null) {
            Set<String> points = Set.of(crashes.split(",", -1));
            assertThat(AimedCrashes.crashAt(plan, points).uncoveredCrashPoints())
                    .doesNotContainAnyElementsOf(points);
            return;
        }
        Violation violation = Reproduction.simulate(plan);
        if (violation != null) {
            throw new Reproduction(drawn, plan, violation).write();
        }
    }

    /** Parses a comma-separated list of fault names. */
    private static Set<Fault> faults(String names) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        if (!names.isEmpty()) {
            for (String name : names.split(",", -1)) {
                faults.add(Fault.valueOf(name));
            }
        }
        return faults;
    }
}
