package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that simulated runs are identical on differently configured JVMs. A run must not depend on
 * the compiler, garbage collector, locale, identity hash codes or the order of hash sets.
 */
class SimulationTraceTest {
    private static final int SEEDS = 4;

    @Test
    @Tag("slow")
    void seedProducesSameRunOnAnyJvm() throws Exception {
        assertThat(traces(SEEDS)).hasSize(SEEDS).doesNotHaveDuplicates();
    }

    /**
     * Runs seeds 1 to {@code seeds} on two JVMs. Checks that the trace hashes match, and returns
     * the hashes.
     */
    static List<String> traces(int seeds) throws IOException, InterruptedException {
        List<String> one = new ChildJvm("-XX:+UseParallelGC").run(TracePrinter.class, seeds);
        List<String> other = new ChildJvm(
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockExperimentalVMOptions",
                        "-XX:hashCode=2",
                        "-Duser.language=tr",
                        "-Duser.country=TR",
                        "-Duser.timezone=Asia/Kathmandu",
                        "-Dfile.encoding=ISO-8859-1")
                .run(TracePrinter.class, seeds);
        assertThat(other).isEqualTo(one);
        return one;
    }
}
