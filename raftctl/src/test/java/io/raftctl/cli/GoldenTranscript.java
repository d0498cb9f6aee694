package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Builds a transcript of commands and their output. Then compares that transcript with the expected
 * transcript, which is a file in {@code src/test/resources/transcripts}. Lines from standard error
 * start with {@code 2>}. Run the tests with {@code -Dupdate} to rewrite the files.
 */
public final class GoldenTranscript {
    private final StringBuilder text = new StringBuilder();
    private final Map<String, String> replacements = new LinkedHashMap<>();

    /** Replaces text that varies between runs, such as a port or a temporary directory. */
    public GoldenTranscript replacing(String regex, String replacement) {
        replacements.put(regex, replacement);
        return this;
    }

    /** Adds a comment that describes the situation. */
    public GoldenTranscript comment(String situation) {
        text.append("# ").append(situation).append('\n');
        return this;
    }

    /** Runs a command and records it. */
    public GoldenTranscript run(Cli cli, String... words) {
        Cli.Result result = cli.run(words);
        return add("raftctl " + String.join(" ", words), result.exit(), result.out(), result.err());
    }

    /** Records a command that has already run. */
    public GoldenTranscript add(String command, int exit, String out, String err) {
        text.append("$ ")
                .append(command)
                .append(exit == 0 ? "" : "  # exit " + exit)
                .append('\n');
        err.lines().forEach(line -> text.append(("2> " + line).stripTrailing()).append('\n'));
        out.lines().forEach(line -> text.append(line).append('\n'));
        return this;
    }

    /** Fails unless the transcript equals the file {@code name.txt}. */
    public void verify(String name) {
        String actual = text.toString();
        for (var replacement : replacements.entrySet()) {
            actual = actual.replaceAll(replacement.getKey(), replacement.getValue());
        }
        Path directory = Path.of("src/test/resources/transcripts");
        Path file = directory.resolve(name + ".txt");
        try {
            if (TestRun.updates()) {
                Files.createDirectories(directory);
                Files.writeString(file, actual);
            }
            assertThat(actual).as("%s", file).isEqualTo(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
