package io.raftctl.storage.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.storage.SnapshotDamage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NewClusterSourceTest {
    @TempDir
    private Path dir;

    private static byte[] snapshot(int entries) {
        return SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(entries, 20_000))
                .bytes();
    }

    @Test
    void fileThatChangesAfterItsVerificationCreatesNoCluster() throws IOException {
        byte[] verified = snapshot(60);
        IdentityHashMap<byte[], String> changes = new IdentityHashMap<>();
        changes.put(snapshot(30), "changed during the restore");
        changes.put(snapshot(61), "changed during the restore");
        changes.put(Arrays.copyOf(verified, verified.length + 1), "is damaged");
        for (SnapshotDamage damage : SnapshotDamage.values()) {
            changes.put(damage.of(verified), "is damaged");
        }
        Path path = dir.resolve("backup.snap");
        Path data = dir.resolve("data");
        for (byte[] changed : changes.keySet()) {
            Files.write(path, verified);
            try (RewindableFile file =
                    RewindableFile.open(new InputFile(path, InputStream.nullInputStream()), dir)) {
                NewClusterSource source = new NewClusterSource(file, 0, false);
                Files.write(path, changed);
                assertThatThrownBy(() -> NewCluster.create(
                                source, StartRevision.MARGIN, data, "n9", "127.0.0.1:7009"))
                        .hasMessageContaining(changes.get(changed));
            }
            assertThat(data).doesNotExist();
        }
    }

    @ParameterizedTest
    @EnumSource
    void damagedFileFailsADryRunAndCreatesNoCluster(SnapshotDamage damage) throws IOException {
        Path data = dir.resolve("data");
        Path path = Files.write(dir.resolve("backup.snap"), damage.of(snapshot(60)));
        try (RewindableFile file =
                RewindableFile.open(new InputFile(path, InputStream.nullInputStream()), dir)) {
            assertThatThrownBy(() -> new NewClusterSource(file, 0, true))
                    .hasMessageEndingWith("is damaged");
            assertThatThrownBy(() -> NewCluster.create(
                            new NewClusterSource(file, 0, false),
                            StartRevision.MARGIN,
                            data,
                            "n9",
                            "127.0.0.1:7009"))
                    .hasMessageEndingWith("is damaged");
        }
        assertThat(data).doesNotExist();
    }
}
