package io.raftd.mutants;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.mutants.TestProcess.Verdict;
import io.raftd.sim.campaign.GateReport;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the tests detect ("kill") every mutant. A mutant is a deliberate bug, stored as a
 * diff in the {@code mutants} resources.
 *
 * <p>Each mutant goes through up to three stages. The first stage runs the tests that the diff file
 * lists. The second runs all other in-process tests. The third runs simulations with random seeds.
 * On request, they run even for a mutant that is already killed, so that the report can show
 * whether they would find the bug on their own.
 *
 * <p>{@link Mutant#selected} says how to run only some. Two properties set the simulation time in
 * seconds: {@code -Dmutants.budget} for a mutant that survived the first two stages, and
 * {@code -Dmutants.alone} for a mutant that is already killed.
 */
@Tag("mutants")
@Timeout(value = 1, unit = HOURS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MutantsTest {
    private static final Path OUTPUT = Path.of("target", "gate", "mutants").toAbsolutePath();
    private static final List<String> OTHERS = List.of(
            "raft",
            "kv",
            "metrics",
            "storage",
            "node",
            "server",
            "transport",
            "history",
            "assembly",
            "sim");
    private static final List<String> SEEDS = List.of("sim.SeedSearch");
    private static final int BUDGET = Integer.getInteger("mutants.budget", 300);
    private static final int ALONE = Integer.getInteger("mutants.alone", 0);

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private final BlockingQueue<TestProcess> workers = new LinkedBlockingQueue<>();
    private final List<Row> rows = new ArrayList<>();

    private final ExecutorService cores = Executors.newFixedThreadPool(CORES);
    private final Map<Mutant, Future<Row>> runs = new LinkedHashMap<>();

    /** The duration of each test without a mutant, in seconds. */
    private final Map<String, Double> passed = new ConcurrentHashMap<>();

    /** The later stages that have passed without a mutant. */
    private final Set<String> controlled = new HashSet<>();

    /**
     * A row of the report. {@code alone} is the result of the simulations, or null if they were
     * skipped.
     */
    private record Row(
            Mutant mutant, Verdict killed, @Nullable Verdict alone) {}

    Set<Mutant> mutants() {
        return runs.keySet();
    }

    /** The named tests first run together without a mutant, a share of the classes on each core. */
    @BeforeAll
    @Timeout(value = 1, unit = HOURS)
    void runAMutantOnEachCore() throws Exception {
        for (int i = 0; i < CORES; i++) {
            // Each run loads the code again, and is too short for the optimizing compiler.
            workers.add(new TestProcess(OUTPUT.resolve("worker-" + i), "-XX:TieredStopAtLevel=1"));
        }
        List<Mutant> mutants = Mutant.selected();
        List<Future<Verdict>> controls = new ArrayList<>();
        mutants.stream()
                .flatMap(mutant -> mutant.killers().stream())
                .distinct()
                .collect(Collectors.groupingBy(
                        test -> Math.floorMod(test.split("#", -1)[0].hashCode(), CORES)))
                .forEach((share, tests) ->
                        controls.add(cores.submit(() -> control("named-" + share, tests))));
        for (Future<Verdict> control : controls) {
            control.get();
        }
        mutants.forEach(mutant -> runs.put(mutant, cores.submit(() -> run(mutant))));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("mutants")
    void isKilled(Mutant mutant) throws Exception {
        TestRun.repeatWith("-Dmutant=" + mutant);
        Row row = requireNonNull(runs.get(mutant)).get();
        rows.add(row);
        assertThat(row.killed.failed())
                .as("a test must fail for the mutant %s: %s", mutant, mutant.fault())
                .isNotNull();
    }

    private Row run(Mutant mutant) throws Exception {
        mutant.compileTo(classes(mutant));
        Verdict killed = test("named", mutant, mutant.killers());
        if (killed.failed() == null && BUDGET > 0) {
            controlOnce("others", OTHERS);
            killed = killed.then(test("others", mutant, OTHERS));
        }
        int seconds = killed.failed() == null ? BUDGET : ALONE;
        Verdict alone = null;
        if (mutant.isSimulated() && seconds > 0) {
            alone = searchSeeds(mutant, seconds);
            killed = killed.failed() == null ? killed.then(alone) : killed;
        }
        return new Row(mutant, killed, alone);
    }

    private static Path classes(Mutant mutant) {
        return OUTPUT.resolve(mutant.name()).resolve("classes");
    }

    /**
     * Runs one stage. The time limit is {@code 30 + 10 * t} seconds, where {@code t} is the stage's
     * duration without a mutant. A run that exceeds the limit counts as hung.
     */
    private Verdict test(String stage, Mutant mutant, List<String> tests) throws Exception {
        double control = passed.entrySet().stream()
                .filter(test -> tests.stream().anyMatch(test.getKey()::startsWith))
                .mapToDouble(Map.Entry::getValue)
                .sum();
        return inWorker(
                OUTPUT.resolve(mutant.name()).resolve(stage),
                classes(mutant),
                tests,
                Duration.ofSeconds(30 + (long) (10 * control)));
    }

    private Verdict inWorker(
            Path directory, @Nullable Path classes, List<String> tests, Duration limit)
            throws InterruptedException {
        TestProcess worker = workers.take();
        try {
            return worker.run(directory, classes, tests, limit);
        } finally {
            workers.add(worker);
        }
    }

    private Verdict searchSeeds(Mutant mutant, int seconds) throws Exception {
        controlOnce("seeds", SEEDS);
        long from = new SecureRandom().nextLong(1, Long.MAX_VALUE / 2);
        Path directory = OUTPUT.resolve(mutant.name()).resolve("seeds");
        try (TestProcess own =
                new TestProcess(directory, "-Dhunt.from=" + from, "-Dhunt.seconds=" + seconds)) {
            return own.run(directory, classes(mutant), SEEDS, Duration.ofSeconds(seconds + 60L));
        }
    }

    private synchronized void controlOnce(String stage, List<String> tests)
            throws InterruptedException {
        if (!controlled.contains(stage)) {
            control(stage, tests);
            controlled.add(stage);
        }
    }

    /** Checks that the tests pass without a mutant, and notes how long they take. */
    private Verdict control(String name, List<String> tests) throws InterruptedException {
        Verdict verdict =
                inWorker(OUTPUT.resolve("control-" + name), null, tests, Duration.ofMinutes(30));
        assertThat(verdict.failed())
                .as("no test may fail without a mutant: %s", verdict.message())
                .isNull();
        passed.putAll(verdict.tests());
        return verdict;
    }

    @AfterAll
    void report() throws IOException {
        cores.shutdownNow();
        workers.forEach(TestProcess::close);
        double[] seconds = rows.stream()
                .filter(r -> r.killed.failed() != null)
                .mapToDouble(r -> r.killed.seconds())
                .sorted()
                .toArray();
        double median = seconds.length == 0 ? 0 : seconds[seconds.length / 2];
        List<String> table = new ArrayList<>();
        table.add("## Mutants");
        table.add("");
        table.add("| mutant | fault | killed by | s | by random seeds alone |");
        table.add("|---|---|---|---|---|");
        rows.forEach(row -> table.add(line(row)));
        table.add("");
        table.add(String.format(
                Locale.ROOT,
                "%d of %d killed, in %.1f s by the median; by random seeds alone %d of %d",
                seconds.length,
                rows.size(),
                median,
                rows.stream()
                        .filter(r -> r.alone != null && r.alone.failed() != null)
                        .count(),
                rows.stream().filter(r -> r.alone != null).count()));
        GateReport.section("4-mutants", String.join("\n", table));
        Files.write(OUTPUT.resolveSibling("mutants.md"), table);
    }

    private static String line(Row row) {
        Verdict killed = row.killed;
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.1f | %s |",
                row.mutant.name(),
                row.mutant.fault(),
                killed.failed() == null ? "SURVIVES" : killed.failed(),
                killed.seconds(),
                row.alone == null ? "does not run it" : alone(row.alone));
    }

    private static String alone(Verdict verdict) {
        return verdict.failed() == null
                ? String.format(Locale.ROOT, "not in %.0f s", verdict.seconds())
                : String.format(
                        Locale.ROOT,
                        "%.1f s: %s",
                        verdict.seconds(),
                        verdict.message().lines().findFirst().orElse("").replace("|", "/"));
    }
}
