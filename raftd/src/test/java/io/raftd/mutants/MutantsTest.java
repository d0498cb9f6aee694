package io.raftd.mutants;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.mutants.TestProcess.Verdict;
import io.raftd.sim.campaign.GateReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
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
 * <p>{@code -Dmutant=S01} selects mutants by name prefix. Two properties set the simulation time in
 * seconds: {@code -Dmutants.budget} for a mutant that survived the first two stages, and
 * {@code -Dmutants.alone} for a mutant that is already killed.
 */
@Tag("gate")
@Timeout(value = 1, unit = HOURS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MutantsTest {
    private static final Path OUTPUT = Path.of("target", "gate", "mutants").toAbsolutePath();
    private static final List<String> OTHERS = List.of(
            "raft", "kv", "metrics", "storage", "node", "server", "transport", "history", "sim");
    private static final List<String> SEEDS = List.of("sim.SeedSearch");
    private static final int BUDGET = Integer.getInteger("mutants.budget", 300);
    private static final int ALONE = Integer.getInteger("mutants.alone", 0);

    private final List<Row> rows = new ArrayList<>();

    private final ExecutorService cores =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    private final Map<Mutant, Future<Row>> runs = new HashMap<>();

    /** The duration of each list of tests without a mutant, in seconds. */
    private final Map<List<String>, Future<Double>> controls = new ConcurrentHashMap<>();

    /**
     * A row of the report. {@code alone} is the result of the simulations, or null if they were
     * skipped.
     */
    private record Row(
            Mutant mutant, Verdict killed, @Nullable Verdict alone) {}

    static Stream<Mutant> mutants() {
        String prefix = System.getProperty("mutant", "");
        return Mutant.all().stream().filter(m -> m.name().startsWith(prefix));
    }

    @BeforeAll
    void runAMutantOnEachCore() {
        mutants().forEach(mutant -> runs.put(mutant, cores.submit(() -> run(mutant))));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isKilled(Mutant mutant) throws Exception {
        Row row = requireNonNull(runs.get(mutant)).get();
        rows.add(row);
        assertThat(row.killed.failed())
                .as("a test must fail for the mutant %s: %s", mutant, mutant.fault())
                .isNotNull();
    }

    private Row run(Mutant mutant) throws Exception {
        mutant.compileTo(classes(mutant));
        Verdict killed = test("named", mutant, mutant.killers());
        if (killed.failed() == null) {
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
        double control = control(stage, mutant, tests);
        return TestProcess.run(
                OUTPUT.resolve(mutant.name()).resolve(stage),
                classes(mutant),
                tests,
                List.of(),
                Duration.ofSeconds(30 + (long) (10 * control)));
    }

    private Verdict searchSeeds(Mutant mutant, int seconds) throws Exception {
        control("seeds", mutant, SEEDS);
        long from = new SecureRandom().nextLong(1, Long.MAX_VALUE / 2);
        return TestProcess.run(
                OUTPUT.resolve(mutant.name()).resolve("seeds"),
                classes(mutant),
                SEEDS,
                List.of("-Dhunt.from=" + from, "-Dhunt.seconds=" + seconds),
                Duration.ofSeconds(seconds + 60L));
    }

    /**
     * Checks that a stage passes without a mutant, and returns the stage's duration in seconds. The
     * result is cached.
     */
    private double control(String stage, Mutant mutant, List<String> tests) throws Exception {
        FutureTask<Double> control = new FutureTask<>(() -> {
            Verdict verdict = TestProcess.run(
                    OUTPUT.resolve(mutant.name()).resolve(stage + "-control"),
                    null,
                    tests,
                    List.of(),
                    Duration.ofMinutes(30));
            assertThat(verdict.failed())
                    .as("no test may fail without a mutant: %s", verdict)
                    .isNull();
            return verdict.seconds();
        });
        Future<Double> earlier = controls.putIfAbsent(tests, control);
        if (earlier != null) {
            return earlier.get();
        }
        control.run();
        return control.get();
    }

    @AfterAll
    void report() throws IOException {
        cores.shutdownNow();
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
