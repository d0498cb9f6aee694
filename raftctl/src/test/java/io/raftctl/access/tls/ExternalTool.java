package io.raftctl.access.tls;

import io.raftctl.house.RequiredPrograms;
import io.raftd.testing.Subprocess;

import java.nio.file.Path;
import java.util.List;

/** Runs openssl or curl for a test. */
public final class ExternalTool {
    private ExternalTool() {}

    /**
     * Runs a command whose words are separated by spaces. Asserts success and returns all output.
     */
    public static String run(Path directory, String command) {
        List<String> words = List.of(command.split(" "));
        RequiredPrograms.needs(words.get(0));
        return Subprocess.of(words).in(directory).input("").mergeErrors().succeed();
    }
}
