package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code raftctl snapshot save DIR/} with real files and a fake cluster. */
class BackupDirectoryTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeSnapshots snapshots = new FakeSnapshots(
            cluster, SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(120, 10)));
    private final AtomicInteger reports = new AtomicInteger();

    @TempDir
    private Path dir;

    @BeforeEach
    void countReports() {
        cluster.on(Request.OpCase.BACKUP_MADE, (node, request, body) -> {
            reports.incrementAndGet();
            return FakeNode.Answer.of(Response.newBuilder());
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Cli.Result run(String destination, int keep) {
        return cluster.cli()
                .run("snapshot", "save", destination, "--keep=" + keep, "--timeout=20s", "-ojson");
    }

    private Path save(int keep) {
        return Path.of(run(dir + "/", keep).json().get("file").getAsString());
    }

    private static Path copy(Path file, String pattern, String replacement) throws IOException {
        return Files.copy(
                file,
                file.resolveSibling(
                        file.getFileName().toString().replaceFirst(pattern, replacement)));
    }

    @Test
    void deletesOnlyOlderBackupsOfThisCluster() throws IOException {
        Path first = save(2);
        List<Path> kept = new ArrayList<>(List.of(
                copy(first, "\\w+\\.snap", "0badf00d.snap"),
                copy(first, ".*", "mine.snap"),
                copy(first, "\\d{4}", "9999"),
                copy(first, "$", ".tmp-1")));
        Files.setLastModifiedTime(copy(first, "$", ".tmp-2"), FileTime.fromMillis(1));
        kept.addAll(List.of(save(2), save(2)));
        try (Stream<Path> files = Files.list(dir)) {
            assertThat(files).containsExactlyInAnyOrderElementsOf(kept);
        }
        assertThat(reports).hasValue(9);
    }

    @Test
    void damagedBackupDoesNotDisplaceAGoodOne() throws IOException {
        Path good = save(2);
        Path damaged = Files.writeString(save(2), "rot");
        assertThat(run(dir + "/", 2).err()).contains(damaged.toString(), "does not count");
        assertThat(good).exists();
    }

    @Test
    void failedBackupDeletesAndReportsNothing() {
        Path good = save(1);
        cluster.on(
                Request.OpCase.SNAPSHOT_READ,
                (node, request, body) -> FakeNode.Answer.failed(ErrorCode.CORRUPT, "bad block"));
        assertThat(run(dir + "/", 1).exit()).isEqualTo(9);
        assertThat(dir.toFile().listFiles()).containsExactly(good.toFile());
        assertThat(reports).hasValue(3);
    }

    @Test
    void backupSucceedsThoughNoNodeRecordsIt() {
        cluster.on(
                Request.OpCase.BACKUP_MADE,
                (node, request, body) ->
                        FakeNode.Answer.failed(ErrorCode.INVALID, "not supported"));
        Cli.Result result = run(dir + "/new/", 1);
        assertThat(result.exit()).isZero();
        assertThat(result.err()).contains("No node has recorded this backup");
    }

    @Test
    void keepNeedsADirectoryAndAPositiveCount() {
        assertThat(run(dir + "/", 0).exit()).isEqualTo(2);
        assertThat(run(dir + "/x.snap", 1).exit()).isEqualTo(2);
        assertThat(snapshots.asked).isEmpty();
    }
}
