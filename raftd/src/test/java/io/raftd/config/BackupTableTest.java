package io.raftd.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the table {@code [backup]} of the configuration file. */
class BackupTableTest {
    @TempDir
    private Path dir;

    private SettingValues read(String line) throws IOException {
        return SettingValues.of(
                Map.of(),
                Map.of(),
                Files.writeString(dir.resolve("raftd.toml"), "[backup]\n" + line));
    }

    @Test
    void directoryOrIntervalMakesBackupsDue() throws IOException {
        assertThat(read("").backupInterval()).isZero();
        assertThat(read("dir = '/b'").backupInterval()).hasDays(1);
        assertThat(read("interval = '6h'").backupInterval()).hasHours(6);
        assertThat(read("dir = '/b'").needRestart(read(""))).containsExactly("[backup]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dir = ''",
                "keep = 0",
                "keep = '7'",
                "interval = 5",
                "interval = ''",
                "compress = 'yes'",
                "interval = '0s'",
                "id = 'n1'"
            })
    void rejectsMistakes(String line) {
        assertThatThrownBy(() -> read(line))
                .hasMessageContainingAll(
                        "raftd.toml:2: [backup] " + line.substring(0, line.indexOf(' ')), "next: ");
    }
}
