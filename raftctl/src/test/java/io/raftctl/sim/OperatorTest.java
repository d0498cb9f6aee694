package io.raftctl.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs seeds of the simulated operator. {@code -Doperator.seeds=N} and {@code -Doperator.from=N}
 * choose others. The timeline of each seed that fails goes to {@code target/operator}.
 */
class OperatorTest {
    static final int GATE_SEEDS = 5000;

    private static final int UNATTENDED_GATE_SEEDS = 500;
    private static final long FROM = Long.getLong("operator.from", 1);
    private static final Path REPORTS = Path.of("target", "operator");
    private static final int REPORTED_LINES = 100_000;

    @Test
    void promisesHold() {
        run(FROM, Integer.getInteger("operator.seeds", 20), OperatorTest::operated);
    }

    @Test
    void clusterMendsItself() {
        run(FROM, Integer.getInteger("operator.seeds", 4), OperatorTest::unattended);
    }

    @Test
    void withoutAMajorityOfDisksNothingIsFoundedOrReplaced() {
        run(FROM, Integer.getInteger("operator.seeds", 4), seed -> {
            new UnattendedRun(seed, REPORTED_LINES).loseMajority();
            return Set.of();
        });
    }

    @Test
    @Tag("gate")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void clusterMendsItselfForManySeeds() {
        assertThat(run(1, UNATTENDED_GATE_SEEDS, OperatorTest::unattended))
                .contains(Troubles.Kind.CRASH, Troubles.Kind.WIPE, Troubles.Kind.DAMAGE);
    }

    private static Set<Troubles.Kind> operated(long seed) {
        return new OperatedRun(seed, REPORTED_LINES).run();
    }

    private static Set<Troubles.Kind> unattended(long seed) {
        return new UnattendedRun(seed, REPORTED_LINES).run();
    }

    @Test
    @Tag("gate")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void promisesHoldForManySeeds() {
        assertThat(run(1, GATE_SEEDS, OperatorTest::operated)).contains(Troubles.Kind.values());
    }

    private static Set<Troubles.Kind> run(
            long first, int seeds, LongFunction<Set<Troubles.Kind>> one) {
        Set<Troubles.Kind> seen = ConcurrentHashMap.newKeySet();
        Map<Long, String> broken = new ConcurrentSkipListMap<>();
        LongStream.range(first, first + seeds).parallel().forEach(seed -> {
            try {
                seen.addAll(one.apply(seed));
            } catch (Violation violation) {
                broken.put(seed, violation.headline());
                report(seed, violation);
            }
        });
        assertThat(broken).as("the seeds that break a promise; see %s", REPORTS).isEmpty();
        return seen;
    }

    private static void report(long seed, Violation violation) {
        try {
            Files.writeString(
                    Files.createDirectories(REPORTS).resolve(seed + ".txt"),
                    Throwables.getStackTrace(violation));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
