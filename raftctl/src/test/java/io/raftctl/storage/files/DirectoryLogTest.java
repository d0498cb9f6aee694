package io.raftctl.storage.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.storage.files.DirectoryLog.Scope;
import io.raftd.files.ByteMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the log of a stopped node by index. */
class DirectoryLogTest {
    private static final ByteMeters SILENT = (_, _) -> _ -> {};

    @Test
    void staysLockedWhileTheLogStandsInForADamagedSnapshot(@TempDir Path dir) throws IOException {
        SampleCluster cluster = new SampleCluster();
        Path data = cluster.stopped(dir.resolve("n1"), "n1", 40);
        cluster.snapshot(data, "n1", 20);
        try (Stream<Path> snapshots = Files.list(data.resolve("snapshots"))) {
            Path snapshot = snapshots.findFirst().orElseThrow();
            byte[] bytes = Files.readAllBytes(snapshot);
            bytes[bytes.length - 50] ^= 1;
            Files.write(snapshot, bytes);
        }
        try (DirectoryLog log = DirectoryLog.open(data, SILENT, Scope.UNCOMMITTED)) {
            assertThat(log.entry(40).index()).isEqualTo(40);
            assertThatThrownBy(() -> SampleCluster.open(data, "n1")).hasMessageContaining("uses");
        }
    }
}
