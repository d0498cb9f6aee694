package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.VerbThread;
import io.raftd.fixture.Sample;
import io.raftd.sim.JudgedShares;
import io.raftd.sim.Judgements;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs seeds of the simulated operator. {@code -Dseed=N -Dscale=0} runs one. The timeline of each
 * seed that fails goes to {@code target/operator}.
 */
class OperatorTest {
    static final int SOAK_SEEDS = 5000;

    private static final int UNATTENDED_SOAK_SEEDS = 500;
    private static final int MISTAKEN_SOAK_SEEDS = 1000;
    private static final int BATCH = 100;
    private static final Path REPORTS = Path.of("target", "operator");
    private static final int REPORTED_LINES = 100_000;

    private JudgedShares judged = JudgedShares.NONE;
    private int runs;

    @AfterEach
    void checksHaveJudged() {
        if (runs > 0) {
            System.out.println(runs + " runs, " + judged);
            judged.checkFloors();
        }
    }

    private synchronized <K> Set<K> counted(Set<K> seen, Judgements ofRun) {
        judged = judged.plus(ofRun.shares());
        runs++;
        return seen;
    }

    @Test
    @Tag(Sample.TAG)
    void promisesHold() {
        run(TestRun.seed(1), TestRun.scaled(Sample.of(4, 20)), this::operated);
    }

    @Test
    @Tag("slow")
    void clusterMendsItself() {
        run(TestRun.seed(1), TestRun.scaled(4), this::unattended);
    }

    @Test
    void withoutAMajorityOfDisksNothingIsFoundedOrReplaced() {
        run(TestRun.seed(1), TestRun.scaled(4), seed -> {
            new UnattendedRun(seed, REPORTED_LINES).loseMajority();
            return Set.of();
        });
    }

    @Test
    @Tag("gate")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void clusterMendsItselfOfEveryTrouble() {
        assertThat(run(TestRun.seed(1), TestRun.scaled(20), this::unattended))
                .contains(Troubles.Kind.CRASH, Troubles.Kind.WIPE, Troubles.Kind.DAMAGE);
    }

    private Set<Troubles.Kind> operated(long seed) {
        OperatedRun run = new OperatedRun(seed, REPORTED_LINES);
        return counted(run.run(), run.judgements());
    }

    private Set<Troubles.Kind> unattended(long seed) {
        UnattendedRun run = new UnattendedRun(seed, REPORTED_LINES);
        return counted(run.run(), run.judgements());
    }

    @Test
    @Tag("gate")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void promisesHoldInEveryTrouble() {
        Set<Troubles.Kind> missing = EnumSet.allOf(Troubles.Kind.class);
        for (int done = 0; done < SOAK_SEEDS && !missing.isEmpty(); done += BATCH) {
            missing.removeAll(run(TestRun.seed(1) + done, BATCH, this::operated));
        }
        assertThat(missing).isEmpty();
    }

    @Test
    @Tag("soak")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void promisesHoldForManySeeds() {
        run(TestRun.freshSeed(), TestRun.scaled(SOAK_SEEDS), this::operated);
    }

    @Test
    @Tag("soak")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void clusterMendsItselfForManySeeds() {
        run(TestRun.freshSeed(), TestRun.scaled(UNATTENDED_SOAK_SEEDS), this::unattended);
    }

    @Test
    @Tag(Sample.TAG)
    void mistakesDoNoHarm() {
        run(TestRun.seed(1), TestRun.scaled(Sample.of(2, 20)), this::mistaken);
    }

    @Test
    @Tag("gate")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void noKindOfMistakeDoesHarm() {
        assertThat(run(TestRun.seed(1), BATCH, this::mistaken))
                .containsOnly(MistakenRun.Mishap.values());
    }

    @Test
    @Tag("soak")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void mistakesDoNoHarmForManySeeds() {
        run(TestRun.freshSeed(), TestRun.scaled(MISTAKEN_SOAK_SEEDS), this::mistaken);
    }

    @Test
    @Tag(Sample.TAG)
    void connectedMajorityElectsALeader() {
        run(TestRun.seed(1), TestRun.scaled(Sample.of(3, 20)), OperatorTest::elections);
    }

    @Test
    @Tag("soak")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void connectedMajorityElectsALeaderForManySeeds() {
        run(TestRun.freshSeed(), TestRun.scaled(5 * BATCH), OperatorTest::elections);
    }

    /** The operator takes the first advice about each waiting node, and nothing else. */
    @ParameterizedTest
    @CsvSource({"3, 1", "5, 1", "5, 2"})
    void adviceForWaitingNodesRestoresTheSpareVoters(int voters, int lost) {
        Simulator world =
                Simulator.operated(OperatedRun.plan(1, voters + lost, 1000), voters, 0, 200);
        Troubles troubles = new Troubles(world);
        Truth truth = new Truth(world, troubles);
        Writer writer = new Writer(world);
        Workstation raftctl = new CommandCheck(truth, writer).raftctl();
        assertThat(writer.commitsWithin(20 * SECOND)).isTrue();
        world.run(SECOND);
        List<String> endpoints = truth.addressesOfVoters();
        for (int i = 1; i <= lost; i++) {
            troubles.scrap(world.node("n" + i));
            SimNode joiner = world.node("n" + (voters + i));
            joiner.commandLine().join(endpoints);
            troubles.startEmpty(joiner);
        }
        world.run(2 * Troubles.GRACE);

        AdviceCheck advice = new AdviceCheck(truth, writer, raftctl, new SeededRandom(1));
        for (int i = 0; i < lost; i++) {
            Workstation.Result doctor = raftctl.run("doctor");
            advice.follow(doctor.objects("findings").stream()
                    .filter(finding -> Workstation.text(finding, "code").equals("WAITING"))
                    .map(finding -> Workstation.objects(finding, "steps"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(doctor)));
        }
        assertThat(truth.voters()).hasSize(voters).allMatch(truth::isSound);
    }

    @Test
    void reconfigureEndsAtItsList() {
        converge(TestRun.seed(1), TestRun.scaled(4));
    }

    @Test
    @Tag("soak")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void reconfigureEndsAtItsListForManySeeds() {
        converge(TestRun.freshSeed(), TestRun.scaled(3 * BATCH));
    }

    private static void converge(long first, int seeds) {
        Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
        try {
            run(first, seeds, seed -> {
                new ConvergenceRun(seed, REPORTED_LINES)
                        .run()
                        .forEach(outcome -> outcomes.merge(outcome, 1, Integer::sum));
                return Set.of();
            });
        } finally {
            System.out.println(outcomes);
        }
        int converged = outcomes.getOrDefault(ConvergenceRun.CONVERGED, 0)
                + outcomes.getOrDefault(ConvergenceRun.RESUMED, 0);
        assertThat(2 * converged)
                .as("most commands must converge: %s", outcomes)
                .isGreaterThan(
                        outcomes.values().stream().mapToInt(count -> count).sum());
    }

    private static Set<Void> elections(long seed) {
        new ElectionRun(seed, REPORTED_LINES).run();
        return Set.of();
    }

    private Set<MistakenRun.Mishap> mistaken(long seed) {
        MistakenRun run = new MistakenRun(seed, REPORTED_LINES);
        return counted(run.run(), run.judgements());
    }

    private static <K> Set<K> run(long first, int seeds, LongFunction<Set<K>> one) {
        Set<K> seen = ConcurrentHashMap.newKeySet();
        Map<Long, String> broken = new ConcurrentSkipListMap<>();
        onAllCores(LongStream.range(first, first + seeds), seed -> {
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

    /** On other threads, verbs take over SIGINT and SIGTERM, which then cannot end the search. */
    private static void onAllCores(LongStream seeds, LongConsumer one) {
        ExecutorService cores = Executors.newFixedThreadPool(
                Runtime.getRuntime().availableProcessors(),
                work -> new VerbThread(() -> {
                    work.run();
                    return 0;
                }));
        try {
            seeds.mapToObj(seed -> CompletableFuture.runAsync(() -> one.accept(seed), cores))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            cores.shutdownNow();
        }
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
