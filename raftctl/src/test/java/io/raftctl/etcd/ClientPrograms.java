package io.raftctl.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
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

    /** A started program, and the files that receive its output. */
    record Started(Process process, Path out, Path err) {
        String output() throws IOException {
            return Files.readString(out);
        }

        void awaitOutput(String text) {
            await().atMost(PATIENCE)
                    .failFast("the program has ended", () -> !process.isAlive())
                    .untilAsserted(() -> assertThat(output()).contains(text));
        }

        /** Waits for exit code 0, and returns the standard output. */
        String finish() throws Exception {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue())
                    .as("%s%s", output(), Files.readString(err))
                    .isZero();
            return output();
        }

        /** Sends SIGKILL to the program and its descendants. */
        void kill() {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private final List<Started> started = new ArrayList<>();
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
    Started start(String program, String words, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(words.strip().split("\\s+")));
        command.addAll(List.of(more));
        String name = started.size() + "-" + Path.of(program).getFileName();
        Path out = directory().resolve(name + ".out");
        Path err = directory().resolve(name + ".err");
        Process process = new ProcessBuilder(command)
                .directory(directory().toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        Started result = new Started(process, out, err);
        started.add(result);
        return result;
    }

    String run(String program, String words, String... more) throws Exception {
        return start(program, words, more).finish();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        started.forEach(Started::kill);
        if (context.getExecutionException().isPresent()) {
            for (Started each : started) {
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
