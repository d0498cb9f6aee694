package io.raftd.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A started {@link Subprocess}, and the files that receive its output.
 *
 * @param limit how long each wait for its exit may take
 */
public record Running(List<String> command, Process process, Path out, Path err, Duration limit)
        implements AutoCloseable {
    /** Returns the standard output so far. */
    public String output() {
        return read(out);
    }

    /** Returns the standard error so far. */
    public String errors() {
        return read(err);
    }

    /** Waits for the exit. After the limit, it fails and leaves the process running. */
    public int exitCode() {
        assertThat(Subprocess.exits(process, limit))
                .as(() -> command + " exits within " + limit.toSeconds() + " s: " + output()
                        + errors())
                .isTrue();
        return process.exitValue();
    }

    /** Waits for the exit. After the limit, it fails and kills the process. */
    public Ended outcome() {
        try {
            return new Ended(exitCode(), output(), errors());
        } finally {
            close();
        }
    }

    /** Waits for exit code 0, and returns the standard output. */
    public String finish() {
        assertThat(exitCode())
                .as(() -> "the exit code of " + command + ": " + output() + errors())
                .isZero();
        return output();
    }

    /** Kills the process, but not its descendants. */
    @Override
    public void close() {
        Subprocess.kill(process);
    }

    /** Reads a file that may be binary, or may end within a character. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
