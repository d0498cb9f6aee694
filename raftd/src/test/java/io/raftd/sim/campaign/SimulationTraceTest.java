package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Subprocess;
import java.lang.ProcessBuilder.Redirect;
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
        assertThat(traces(1, SEEDS)).hasSize(SEEDS).doesNotHaveDuplicates();
    }

    /**
     * Runs consecutive seeds on two JVMs. Checks that the trace hashes match, and returns the
     * hashes.
     */
    static List<String> traces(long first, int seeds) {
        List<String> one = printed(first, seeds, "-ea", "-XX:+UseParallelGC");
        List<String> other = printed(
                first,
                seeds,
                "-ea",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2",
                "-Duser.language=tr",
                "-Duser.country=TR",
                "-Duser.timezone=Asia/Kathmandu",
                "-Dfile.encoding=ISO-8859-1");
        assertThat(other).isEqualTo(one);
        return one;
    }

    private static List<String> printed(long first, int seeds, String... flags) {
        return Subprocess.of(Subprocess.java(TracePrinter.class, flags))
                .with(Integer.toString(seeds), Long.toString(first))
                .errors(Redirect.INHERIT)
                .succeed()
                .lines()
                .toList();
    }
}
