package io.raftd.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program for a test. By default, the program has this JVM's directory and environment, its
 * input is a pipe that stays open, and only the test's timeout limits it.
 */
public final class Subprocess {
    public static final String JAVA = System.getProperty("java.home") + "/bin/java";

    private final ProcessBuilder builder = new ProcessBuilder();
    private Duration limit = Duration.ofDays(365);
    private @Nullable String input;

    private Subprocess() {}

    public static Subprocess of(String... words) {
        return of(List.of(words));
    }

    public static Subprocess of(List<String> words) {
        return new Subprocess().with(words);
    }

    /** Returns the words that run a class of the test's class path in a new JVM. */
    public static List<String> java(Class<?> main, String... flags) {
        List<String> words = new ArrayList<>(List.of(JAVA));
        words.addAll(List.of(flags));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        return words;
    }

    /** Appends words to the command. */
    public Subprocess with(String... words) {
        return with(List.of(words));
    }

    public Subprocess with(List<String> words) {
        builder.command().addAll(words);
        return this;
    }

    public Subprocess in(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    public Subprocess env(String name, String value) {
        return env(Map.of(name, value));
    }

    public Subprocess env(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Removes all variables except the named ones. */
    public Subprocess clearEnv(String... kept) {
        builder.environment().keySet().retainAll(List.of(kept));
        return this;
    }

    /** Lets the program read from /dev/null. */
    public Subprocess noInput() {
        builder.redirectInput(new File("/dev/null"));
        return this;
    }

    /** Lets the program read the text from a pipe, which then closes. */
    public Subprocess input(String text) {
        input = text;
        return this;
    }

    /** Sends the standard error wherever the standard output goes. */
    public Subprocess mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    public Subprocess output(Path file) {
        return output(Redirect.to(file.toFile()));
    }

    public Subprocess output(Redirect target) {
        builder.redirectOutput(target);
        return this;
    }

    public Subprocess appendOutput(Path file) {
        return output(Redirect.appendTo(file.toFile()));
    }

    public Subprocess errors(Path file) {
        return errors(Redirect.to(file.toFile()));
    }

    public Subprocess errors(Redirect target) {
        builder.redirectError(target);
        return this;
    }

    /** Limits the wait for the exit in {@link #run}, {@link #succeed} and {@link Running}. */
    public Subprocess within(Duration limit) {
        this.limit = limit;
        return this;
    }

    /** Starts the program. The streams that were not redirected are pipes. */
    public Process start() {
        try {
            Process process = builder.start();
            if (input != null) {
                try (OutputStream in = process.getOutputStream()) {
                    in.write(input.getBytes(UTF_8));
                }
            }
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts the program. The streams that were not redirected go to new files in the directory,
     * whose names begin with {@code name}.
     */
    public Running capture(Path directory, String name) {
        return capture(newFile(directory, name, ".out"), newFile(directory, name, ".err"));
    }

    private Running capture(Path out, Path err) {
        Redirect output = builder.redirectOutput();
        Redirect errors = builder.redirectError();
        try {
            output(output.equals(Redirect.PIPE) ? Redirect.to(out.toFile()) : output);
            errors(errors.equals(Redirect.PIPE) ? Redirect.to(err.toFile()) : errors);
            return new Running(List.copyOf(builder.command()), start(), out, err, limit);
        } finally {
            output(output).errors(errors);
        }
    }

    /** Runs the program to its end, and collects the streams that were not redirected. */
    public Ended run() {
        return complete(Running::outcome);
    }

    /** Runs the program, asserts that it exits with code 0, and returns its standard output. */
    public String succeed() {
        return complete(Running::finish);
    }

    private <T> T complete(Function<Running, T> wait) {
        try {
            Path out = Files.createTempFile("subprocess", ".out");
            Path err = Files.createTempFile("subprocess", ".err");
            try (Running running = capture(out, err)) {
                return wait.apply(running);
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path newFile(Path directory, String name, String suffix) {
        try {
            return Files.createTempFile(directory, name, suffix);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the exit, and returns whether it came within the limit. */
    public static boolean exits(Process process, Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // The flag stays clear, because the test's cleanup may have to run programs too.
            throw new IllegalStateException("interrupted while waiting for " + process, e);
        }
    }

    /** Returns the exit code. Fails if the process does not exit within a minute. */
    public static int exitCode(Process process) {
        assertThat(exits(process, Duration.ofMinutes(1)))
                .as("%s exits within 60 s", process)
                .isTrue();
        return process.exitValue();
    }

    /** Sends SIGKILL to the process, and waits for its exit. */
    public static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    /** Kills the process, and then its descendants, so that it cannot replace them. */
    public static void killTree(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        kill(process);
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
