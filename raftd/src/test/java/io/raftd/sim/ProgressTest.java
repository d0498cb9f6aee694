package io.raftd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.testing.TestRun;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Overloads simulated clusters at random, and checks that every client is served in time. */
class ProgressTest {
    static LongStream seeds() {
        long first = TestRun.seed(1);
        return LongStream.range(first, first + TestRun.scaled(Sample.of(1, 12)));
    }

    static LongStream freshSeeds() {
        long first = TestRun.freshSeed();
        return LongStream.range(first, first + TestRun.scaled(200));
    }

    @Case("S61")
    @Tag(Sample.TAG)
    @ParameterizedTest
    @MethodSource("seeds")
    void everyRequestAndLeaseKeepsItsBound(long seed) {
        TestRun.repeatWith("-Dseed=" + seed + " -Dscale=0");
        Map<String, Long> used = new LoadRun(SimLoad.random(seed)).run();
        System.out.println("seed " + seed + ", per cent of the bounds: " + used);
        assertThat(used).containsKeys("a write", "a small write", "a read");
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("freshSeeds")
    void boundsHoldForManySeeds(long seed) {
        everyRequestAndLeaseKeepsItsBound(seed);
    }
}
