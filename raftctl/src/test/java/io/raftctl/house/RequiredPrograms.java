package io.raftctl.house;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Skips a test when a required external program is not installed. With
 * {@code -Drequire.shells=true}, the test fails instead.
 */
public final class RequiredPrograms {
    private RequiredPrograms() {}

    /** If the program is not on the PATH, skips or fails the current test. */
    public static void needs(String program) {
        boolean found = Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
        if (!found && Boolean.getBoolean("require.shells")) {
            fail(program + " is not installed");
        } else if (!found) {
            abort(program + " is not installed");
        }
    }
}
