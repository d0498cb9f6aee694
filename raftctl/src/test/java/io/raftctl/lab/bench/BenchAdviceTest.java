package io.raftctl.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Failure;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a benchmark suggests a next step if it cannot measure a process. */
@Tag("slow")
class BenchAdviceTest {

    @Test
    void failedMeasurementsHaveAdvice(@TempDir Path dir) throws IOException {
        Path missing = dir.resolve("missing");
        Path empty = Files.createFile(dir.resolve("empty"));
        assertAdvises(() -> BenchCluster.residentKiB(missing));
        assertAdvises(() -> BenchCluster.residentKiB(empty));
        assertAdvises(() -> BenchStartupCommand.micros(List.of(missing.toString()), Map.of()));
    }

    @Test
    void warnsOfTheMissingCompilerOnlyInTheShell() {
        Cli cli = new Cli()
                .with("RAFTCTL_ENDPOINTS", "127.0.0.1:" + FreePorts.one())
                .with("RAFTCTL_TIMEOUT", "50ms");

        assertThat(cli.run("bench", "put").err()).doesNotContain("optimizing compiler");
        assertThat(cli.stdin("bench put\n").run("shell").err()).contains("optimizing compiler");
    }

    private static void assertAdvises(Runnable action) {
        assertThat(catchThrowableOfType(Failure.class, action::run).next()).isNotEmpty();
    }
}
