package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs bash scripts for the package tests, either in a directory of this machine or in a container.
 */
record Bash(List<String> prefix) {
    static Bash in(Path directory) {
        return new Bash(List.of("env", "--chdir=" + directory));
    }

    /** Runs scripts as root in the container whose process 1 is {@code init}. */
    static Bash inside(ProcessHandle init) {
        return new Bash(List.of(
                "nsenter",
                "--all",
                "--target=" + init.pid(),
                "env",
                "-i",
                "--chdir=/root",
                "HOME=/root",
                "PATH=/usr/local/bin:/usr/sbin:/usr/bin"));
    }

    /** Returns a shell that runs scripts in the same place as this shell, but as another user. */
    Bash as(String user) {
        return through("runuser", "-u", user, "--", "env", "--chdir=/");
    }

    /** Returns a shell that runs scripts through a command such as {@code env}. */
    Bash through(String... command) {
        return new Bash(with(command));
    }

    /** Returns the output and the errors of a script. Fails if any of its commands fails. */
    String run(String script) throws IOException, InterruptedException {
        Path log = Files.createTempFile("bash", ".log");
        Process process = start(script, log);
        try {
            int exit = process.waitFor();
            String output = Files.readString(log).strip();
            assertThat(exit)
                    .as("the exit code of%n%s%nwhich printed%n%s", script, output)
                    .isZero();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            Files.delete(log);
        }
    }

    /** Starts a script whose output and errors go to {@code log}. */
    Process start(String script, Path log) {
        return Subprocess.of(with("bash", "-euo", "pipefail", "-c", script))
                .noInput()
                .output(log)
                .mergeErrors()
                .start();
    }

    /** Repeats a script until it succeeds. */
    void eventually(String script) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> run(script));
    }

    private List<String> with(String... words) {
        return Stream.concat(prefix.stream(), Stream.of(words)).toList();
    }
}
