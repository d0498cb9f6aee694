package io.raftctl.sizes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs commands, prints what each took, and collects their failures. A command must succeed with
 * the right result and show true progress. Meanwhile no node may end, no write of the other client
 * may fail, and no election may happen.
 */
final class Trials {
    static final String ETCD = System.getProperty("etcd.binary", "etcd");

    /** Output may stand still for this long, or for half of the command's time if that is more. */
    private static final Duration BRIEF = Duration.ofSeconds(20);

    /** What a command may do that the others may not. */
    enum Allowance {
        /** It has no progress to show, such as a single write. */
        SILENCE,
        ELECTION
    }

    /** Checks the result of a command. */
    interface Check {
        void on(TimedRun run) throws IOException;

        default Check and(Check next) {
            return run -> {
                on(run);
                next.on(run);
            };
        }
    }

    private final SizedCluster cluster;
    private final SteadyWriter writer;
    private final Map<String, String> environment;
    private final List<String> failures = new ArrayList<>();
    private long term;

    Trials(Path checkout, SizedCluster cluster, SteadyWriter writer) {
        this.cluster = cluster;
        this.writer = writer;
        environment = new HashMap<>(cluster.environment());
        environment.put(
                "PATH",
                checkout.resolve("raftctl/bin") + ":"
                        + Path.of(ETCD).toAbsolutePath().getParent() + ":" + System.getenv("PATH"));
        term = cluster.term();
        System.out.println("  TIME    CPU  STILL WRITER    MiB  NODE-MiB  COMMAND");
    }

    /** Returns the check that the output or the messages contain these texts. */
    static Check says(String... texts) {
        return run -> assertThat(run.out() + run.err()).contains(texts);
    }

    /** Returns the check that the output has this many lines that contain a text. */
    static Check lists(long count, String text) {
        return run -> {
            try (Stream<String> lines = Files.lines(run.outFile())) {
                assertThat(lines.filter(line -> line.contains(text)).count()).isEqualTo(count);
            }
        };
    }

    void raftctl(String words, Check check, Allowance... allowances) throws IOException {
        run("raftctl " + words, check, allowances);
    }

    void run(String line, Check check, Allowance... allowances) throws IOException {
        List<Allowance> allowed = List.of(allowances);
        TimedRun run = new TimedRun(cluster.directory(), environment, line);
        int exit = run.finish(cluster);
        List<String> ended = cluster.revive();
        SteadyWriter.Report writes = writer.report();
        System.out.printf(
                Locale.ROOT,
                "%6.1f %6.1f %6.1f %6.1f %6d %9d  %s%n",
                seconds(run.time()),
                run.cpuSeconds(),
                seconds(run.longestStandstill()),
                seconds(writes.longestWait()),
                run.peakKiB() >> 10,
                cluster.takePeakKiB() >> 10,
                line);
        Files.writeString(
                cluster.directory().resolve("messages"),
                "$ " + line + "\n" + run.err(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        expect(line, () -> {
            assertThat(exit).as("the exit code after: %s", run.err()).isZero();
            check.on(run);
        });
        expect(line, () -> assertThat(ended).as("the nodes that have ended").isEmpty());
        expect(
                line,
                () -> assertThat(writes.failure()).as("the writer's failure").isNull());
        expect(line, () -> checkTerm(allowed.contains(Allowance.ELECTION)));
        expect(line, run::checkFractions);
        if (!allowed.contains(Allowance.SILENCE) && run.longestStandstill().compareTo(BRIEF) > 0) {
            expect(
                    line,
                    () -> assertThat(run.longestStandstill())
                            .as("the time without visible progress")
                            .isLessThan(run.time().dividedBy(2)));
        }
    }

    private void checkTerm(boolean mayRise) {
        long before = term;
        long after = cluster.term();
        term = after;
        if (after != before) {
            // The later verbs expect that n1 leads.
            cluster.letFirstNodeLead();
            term = cluster.term();
        }
        assertThat(after).as("the term").isBetween(before, mayRise ? before + 1 : before);
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1e3;
    }

    /** Records a failure instead of throwing it, so that one run shows them all. */
    void expect(String subject, Executable step) {
        try {
            step.execute();
        } catch (Throwable e) {
            String text = e.toString().replaceAll("\\s+", " ");
            String end = text.substring(Math.max(0, text.length() - 600));
            System.out.println("  FAILED: " + end);
            failures.add(subject + ": " + end);
        }
    }

    List<String> failures() {
        return failures;
    }
}
