package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.VerbThread;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs raftctl's lock commands in the background, either in this JVM or as processes. Stops the
 * commands after the test.
 */
final class LockJobs implements AutoCloseable {
    static final String RAFTCTL = Launchers.ROOT.resolve("raftctl/bin/raftctl").toString();

    private final ProcessCluster cluster;
    private final Path directory;
    private final List<Thread> threads = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    LockJobs(ProcessCluster cluster, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>(cluster.environment());
        variables.put("PATH", Launchers.ROOT.resolve("raftctl/bin") + ":" + System.getenv("PATH"));
        // The launcher must find the Java of the build, for which it has a start-up archive.
        variables.put("JAVA_HOME", System.getenv().getOrDefault("JAVA_HOME", ""));
        variables.put("RAFTCTL_NODE_FILES", "/dev/null");
        variables.put("RAFTCTL_TIMEOUT", "30s");
        return variables;
    }

    Cli cli() {
        Cli cli = new Cli();
        environment().forEach(cli::with);
        return cli;
    }

    /** Returns the arguments that run a script in the test's directory. */
    String[] words(String verb, String script) {
        return words(verb, List.of("sh", "-c", "cd '" + directory + "'; " + script));
    }

    static String[] words(String verb, List<String> command) {
        return Stream.concat(Stream.of((verb + " --").split(" ")), command.stream())
                .toArray(String[]::new);
    }

    CompletableFuture<Cli.Result> start(String verb, String script) {
        return start(() -> cli().run(words(verb, script)));
    }

    /**
     * Starts a command on a {@link VerbThread}, so that the command does not change this JVM's
     * signal handlers.
     */
    <T> CompletableFuture<T> start(Supplier<T> verb) {
        return CompletableFuture.supplyAsync(verb, task -> {
            Thread thread = new VerbThread(() -> {
                task.run();
                return 0;
            });
            threads.add(thread);
            thread.start();
        });
    }

    Process launch(String... words) {
        return execute(Stream.concat(Stream.of(RAFTCTL), Stream.of(words)).toArray(String[]::new));
    }

    /** Starts a program, whose output is appended to the file "output". */
    Process execute(String... command) {
        // Reset the signal handling, because a background build ignores SIGINT and SIGHUP.
        Process process = Subprocess.of("env", "--default-signal")
                .with(command)
                .in(directory)
                .clearEnv()
                .env(environment())
                .mergeErrors()
                .appendOutput(directory.resolve("output"))
                .start();
        processes.add(process);
        return process;
    }

    void assertExit(Process process, int exit) throws IOException, InterruptedException {
        assertThat(process.waitFor()).as("%s", lines("output")).isEqualTo(exit);
    }

    /** Sends a signal to the processes. Some of them may have exited already. */
    void signal(String name, List<ProcessHandle> targets) throws InterruptedException {
        execute(
                        "sh",
                        "-c",
                        "kill -s " + name + " "
                                + targets.stream()
                                        .map(target -> "" + target.pid())
                                        .collect(Collectors.joining(" ")))
                .waitFor();
    }

    List<String> lines(String file) throws IOException {
        return Files.exists(directory.resolve(file))
                ? Files.readAllLines(directory.resolve(file), StandardCharsets.ISO_8859_1)
                : List.of();
    }

    List<String> awaitLines(String file, int count) {
        return await().atMost(ProcessCluster.BOUND)
                .until(() -> lines(file), lines -> lines.size() >= count);
    }

    void awaitWaiters(String lock, int count) {
        await().atMost(ProcessCluster.BOUND)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> cluster.inside("locks", lock, "-o", "json").out(),
                        json -> json.contains("\"waiting\":" + count + ","));
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        await().atMost(ProcessCluster.BOUND)
                .pollDelay(Duration.ZERO)
                .until(() -> threads.stream().noneMatch(Thread::isAlive));
    }
}
