package io.raftd.server.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.wire.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how a node stores the time of the last backup, and which information about its JVM the node
 * reveals.
 */
class HousekeepingTest {
    @TempDir
    private Path data;

    private BackupTime start(int days, long nowMs) {
        return new BackupTime(data, Duration.ofDays(days), Runnable::run, nowMs);
    }

    private Status statusAfterRestart(int days, long nowMs) {
        Status.Builder status = Status.newBuilder();
        start(days, nowMs).describe(status);
        return status.build();
    }

    @Test
    void backupTimesSurviveARestart() {
        start(1, 10);
        assertThat(statusAfterRestart(1, 20).getBackupAwaitedMs()).isEqualTo(10);
        start(0, 30);
        assertThat(statusAfterRestart(1, 40).getBackupAwaitedMs()).isEqualTo(40);
        start(1, 50).record(60);
        assertThat(statusAfterRestart(1, 70).getBackupTimeMs()).isEqualTo(60);
    }

    @Test
    void damagedFileMeansNoBackup() throws IOException {
        Files.writeString(data.resolve(".backup-time"), "made x");
        assertThat(statusAfterRestart(1, 10).getBackupAwaitedMs()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx512m, -Xmx512m",
        "-XX:+UseSerialGC, -XX:+UseSerialGC",
        "-XX:NewRatio=4, -XX:NewRatio=4",
        "-Dstore.pin=1234, -Dstore.pin=(omitted)",
        "-XX:OnError=notify secret, -XX:OnError=(omitted)",
        "-javaagent:a.jar=secret, -javaagent:(omitted)",
        "secret, (omitted)"
    })
    void showsOnlyHarmlessJvmArguments(String argument, String shown) {
        assertThat(JvmReport.redact(argument)).isEqualTo(shown);
    }
}
