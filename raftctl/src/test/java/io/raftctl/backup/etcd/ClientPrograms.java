package io.raftctl.backup.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that runs other projects' programs in a temporary directory, and kills them
 * after each test.
 */
final class ClientPrograms implements BeforeEachCallback, AfterEachCallback {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    static final String ETCD = System.getProperty("etcd.binary", "etcd");
    static final String ETCDCTL = Path.of(ETCD).resolveSibling("etcdctl").toString();

    private final List<Running> started = new ArrayList<>();
    private @Nullable Path directory;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("clients");
    }

    /**
     * Repeats a check until it passes. The pauses between checks are long, because each check may
     * start a program.
     */
    static void eventually(ThrowingRunnable check) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(check);
    }

    static void awaitOutput(Running program, String text) {
        await().atMost(PATIENCE)
                .failFast("the program has ended", () -> !program.process().isAlive())
                .untilAsserted(() -> assertThat(program.output()).contains(text));
    }

    Path directory() {
        return requireNonNull(directory);
    }

    /** Copies a file from the test resources into the programs' directory. */
    void provide(String name) throws IOException {
        Files.copy(
                Launchers.ROOT.resolve("raftctl/src/test/resources/etcd").resolve(name),
                directory().resolve(name));
    }

    /**
     * Starts a program. {@code words} is split into arguments at whitespace. Each element of
     * {@code more} is passed as one argument.
     */
    Running start(String program, String words, String... more) {
        Running result = Subprocess.of(program)
                .with(words.strip().split("\\s+"))
                .with(more)
                .in(directory())
                .within(PATIENCE)
                .capture(directory(), started.size() + "-" + Path.of(program).getFileName() + "-");
        started.add(result);
        return result;
    }

    String run(String program, String words, String... more) {
        return start(program, words, more).finish();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        started.forEach(each -> Subprocess.killTree(each.process()));
        if (context.getExecutionException().isPresent()) {
            for (Running each : started) {
                List<String> lines = Files.readAllLines(each.err());
                lines.stream()
                        .skip(Math.max(0, lines.size() - 40))
                        .forEach(
                                line -> System.err.println(each.err().getFileName() + ": " + line));
            }
        }
        OperatedCluster.delete(directory());
    }
}
