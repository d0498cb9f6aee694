package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.sim.Fault;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Violation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@link Reproduction} minimizes and reports a failing simulator run. */
class ReproductionTest {
    private static final Set<Fault> CULPRITS = EnumSet.of(Fault.KILL, Fault.HALT);

    @TempDir
    Path directory;

    private static @Nullable Violation failsWithBoth(SimPlan plan) {
        return plan.faults().containsAll(CULPRITS)
                ? new Violation("two leaders", "\nwith " + plan.faults(), new RuntimeException())
                : null;
    }

    @Test
    void keepsOnlyNecessaryFaults() throws Exception {
        SimPlan plan = SimPlan.random(7).withFaults(EnumSet.allOf(Fault.class));

        Reproduction shrunk = Reproduction.of(plan, ReproductionTest::failsWithBoth);
        AssertionError error = shrunk.write(directory);

        assertThat(shrunk.plan().faults()).isEqualTo(CULPRITS);
        assertThat(error)
                .hasMessageContaining("two leaders")
                .hasMessageContaining("-Dseed=7 -Dsim.faults=KILL,HALT")
                .hasMessageContaining(directory.resolve("seed-7.txt").toString());
        assertThat(Files.readString(directory.resolve("seed-7.txt")))
                .contains("two leaders")
                .contains("with [KILL, HALT]");
    }

    @Test
    void commandOmitsFaultsIfPlanIsUnchanged() {
        SimPlan plan = SimPlan.calm(9, 3);
        Violation always = new Violation("broken", "", new RuntimeException());

        Reproduction same = Reproduction.of(plan, p -> always);

        assertThat(same.plan()).isEqualTo(plan);
        assertThat(same.command()).endsWith("-Dseed=9");
    }

    @Test
    void reportsNondeterministicFailure() {
        SimPlan plan = SimPlan.calm(9, 3);

        assertThatThrownBy(() -> Reproduction.of(plan, p -> null))
                .hasMessageContaining("not deterministic");
    }

    @Test
    @Tag("slow")
    void passingRunReturnsNoViolation() {
        assertThat(Reproduction.simulate(SimPlan.random(1))).isNull();
    }
}
