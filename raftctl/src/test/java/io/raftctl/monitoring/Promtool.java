package io.raftctl.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.RequiredPrograms;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;

/** Runs promtool, the Prometheus tool that checks metrics and alert rules. */
public final class Promtool {
    private Promtool() {}

    /** Runs promtool with the given standard input, and asserts that it succeeds. */
    public static void run(String input, String... arguments) throws IOException {
        RequiredPrograms.needs("promtool");
        List<String> command =
                Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s: %s", command, output)
                .isZero();
    }
}
