package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A real raftd process that a test can start, stop and kill. Like a system service, it always
 * restarts with the same arguments, address and data directory.
 */
public final class LaunchedDaemon {
    private final String id;
    private final String address;
    private final Path directory;
    private final List<String> options;
    private final List<String> arguments = new ArrayList<>();
    private List<String> extraOptions = List.of();
    private final Map<String, String> environment = new HashMap<>();
    private Path checkout = Launchers.ROOT;
    private @Nullable Process process;

    /** Creates a stopped daemon that keeps its data, stdout and stderr in {@code directory}. */
    LaunchedDaemon(String id, String address, Path directory, List<String> options) {
        this.id = id;
        this.address = address;
        this.directory = directory;
        this.options = options;
        arguments.addAll(List.of("--id", id, "--listen", address));
        arguments.addAll(List.of("--data", data().toString()));
        arguments.addAll(options);
    }

    /** Returns a daemon with the same directory and options but a different address. */
    LaunchedDaemon at(String other) {
        return new LaunchedDaemon(id, other, directory, options);
    }

    public String id() {
        return id;
    }

    public String address() {
        return address;
    }

    Path data() {
        return directory.resolve("data");
    }

    private Path out() {
        return directory.resolve("out");
    }

    private Path err() {
        return directory.resolve("err");
    }

    /** Returns the daemon's stderr output across all restarts. */
    String stderr() {
        return read(err());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Switches to the raftd of another source checkout, effective from the next start. */
    public void use(Path other) {
        checkout = other;
    }

    /** Sets additional arguments, effective from the next start. */
    void setExtraOptions(List<String> extra) {
        extraOptions = extra;
    }

    /** Sets an environment variable, effective from the next start. */
    void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /** Starts the process without waiting until it is ready. */
    void launch() {
        if (isAlive()) {
            throw new IllegalStateException(id + " is already running");
        }
        try {
            Files.createDirectories(directory);
            List<String> command = new ArrayList<>(arguments);
            command.addAll(extraOptions);
            command.add(0, checkout.resolve("raftd/bin/raftd").toString());
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().putAll(environment);
            process = builder.redirectOutput(out().toFile())
                    .redirectError(Redirect.appendTo(err().toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void start() {
        launch();
        awaitReady();
    }

    void awaitReady() {
        await().atMost(ProcessCluster.BOUND).until(() -> read(out()).endsWith("\n") || !isAlive());
        assertThat(read(out())).as(stderr()).startsWith("raftd ready ");
    }

    /** Returns the processor time that the running process has used. */
    Duration cpuTime() {
        return Objects.requireNonNull(process).info().totalCpuDuration().orElseThrow();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Sends a signal such as {@code STOP} or {@code CONT}. */
    public void signal(String name) {
        if (process == null) {
            throw new IllegalStateException(id + " is not running");
        }
        try {
            Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                    .inheritIO()
                    .start();
            assertThat(kill.waitFor())
                    .as("exit code of kill -%s for %s", name, id)
                    .isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    /** Sends SIGKILL and waits for the process to exit. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Sends SIGTERM and asserts a clean exit. */
    public void stop() {
        if (process != null) {
            process.destroy();
        }
        awaitEnd(0);
    }

    /** Waits for the process to exit and asserts its exit code. */
    public void awaitEnd(int exitCode) {
        Process ending = process;
        if (ending == null) {
            throw new IllegalStateException(id + " was never started");
        }
        try {
            assertThat(ending.waitFor(ProcessCluster.BOUND.toSeconds(), TimeUnit.SECONDS))
                    .as("%s exits in time (stderr: %s)", id, stderr())
                    .isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
        assertThat(ending.exitValue()).as("exit code of %s: %s", id, stderr()).isEqualTo(exitCode);
    }
}
