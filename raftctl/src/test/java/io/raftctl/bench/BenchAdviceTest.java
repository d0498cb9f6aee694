package io.raftctl.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftctl.cli.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a benchmark suggests a next step if it cannot measure a process. */
class BenchAdviceTest {

    @Test
    void failedMeasurementsHaveAdvice(@TempDir Path dir) throws IOException {
        Path missing = dir.resolve("missing");
        Path empty = Files.createFile(dir.resolve("empty"));
        assertAdvises(() -> BenchCluster.residentKiB(missing));
        assertAdvises(() -> BenchCluster.residentKiB(empty));
        assertAdvises(() -> BenchStartupCommand.micros(List.of(missing.toString())));
    }

    private static void assertAdvises(Runnable action) {
        assertThat(catchThrowableOfType(Failure.class, action::run).next()).isNotEmpty();
    }
}
