package io.raftctl.sim;

import io.raftd.fixture.Sample;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the six commands that put old keys back against a simulated cluster, and compares the keys,
 * their deadlines and the exit code with {@link RestoreModel}.
 */
@Tag(Sample.TAG)
class RestoreModelTest {
    @ParameterizedTest
    @EnumSource
    void commandFollowsTheRule(RestoreRun.Command command, @TempDir Path directory)
            throws IOException {
        long first = TestRun.seed(1);
        for (long seed = first; seed < first + TestRun.scaled(Sample.of(3, 15)); seed++) {
            TestRun.repeatWith("-Dseed=" + seed + " -Dscale=0");
            Path files = Files.createDirectory(directory.resolve("seed" + seed));
            try (RestoreRun run = new RestoreRun(seed, files)) {
                run.check(command);
            }
        }
    }
}
