package io.raftctl.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.RequiredPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs openssl or curl for a test. */
public final class ExternalTool {
    private ExternalTool() {}

    /**
     * Runs a command whose words are separated by spaces. Asserts success and returns all output.
     */
    public static String run(Path directory, String command) throws IOException {
        List<String> words = List.of(command.split(" "));
        RequiredPrograms.needs(words.get(0));
        Process process = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s: %s", command, output)
                .isZero();
        return output;
    }
}
