package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotUpload;
import io.raftd.protocol.wire.SnapshotUploaded;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code raftctl snapshot install --from} against a fake cluster. */
class FileInstallTest {
    private final FakeCluster cluster = new FakeCluster();
    private final byte[] bytes = SampleSnapshot.small().bytes();
    private final ByteArrayOutputStream stored = new ByteArrayOutputStream();
    private final List<SnapshotUpload.Step> steps = new CopyOnWriteArrayList<>();
    private Path file;

    @BeforeEach
    void acceptTheFile(@TempDir Path temp) throws IOException {
        file = Files.write(temp.resolve("seed.snap"), bytes);
        cluster.named(SampleLog.CLUSTER);
        cluster.on(OpCase.SNAPSHOT_CONFIRM, (_, _, _) -> Answer.of(Response.newBuilder()));
        cluster.on(
                OpCase.SNAPSHOT_UPLOAD,
                (_, request, body) -> take(request.getSnapshotUpload(), body));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Answer take(SnapshotUpload upload, byte[] body) {
        steps.add(upload.getStep());
        if (upload.getOffset() == stored.size()) {
            stored.writeBytes(body);
        }
        SnapshotUploaded.Builder status = SnapshotUploaded.newBuilder().setBytes(stored.size());
        if (stored.size() == bytes.length) {
            status.setState(SnapshotUploaded.State.REACHED);
        }
        return Answer.of(Response.newBuilder().setSnapshotUploaded(status));
    }

    private Result install(String... options) {
        return cluster.cli()
                .run(Stream.concat(
                                Stream.of("snapshot", "install", "n3", "--from", file.toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private void assertNothingUploaded(int exit, String... told) {
        Result result = install();
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains(told);
        assertThat(steps).doesNotContain(SnapshotUpload.Step.BEGIN, SnapshotUpload.Step.CONTINUE);
    }

    @Test
    void goesOnWhereAnEarlierUploadHasStopped() {
        stored.writeBytes(Arrays.copyOf(bytes, 100));
        assertThat(install().exit()).isZero();
        assertThat(stored.toByteArray()).isEqualTo(bytes);
        assertThat(install().out()).isEqualTo("unchanged\n");
    }

    @Test
    void beginsAgainIfTheUploadHasLapsed() {
        cluster.on(OpCase.SNAPSHOT_UPLOAD, (_, request, body) -> {
            if (steps.equals(List.of(SnapshotUpload.Step.PLAN, SnapshotUpload.Step.BEGIN))) {
                steps.add(request.getSnapshotUpload().getStep());
                return Answer.failed(
                        ErrorCode.NOT_FOUND, "n3 is no longer waiting for this upload");
            }
            return take(request.getSnapshotUpload(), body);
        });
        assertThat(install().exit()).isZero();
        assertThat(steps).filteredOn(SnapshotUpload.Step.BEGIN::equals).hasSize(2);
    }

    @Test
    void dryRunChangesNothingOnTheNodeOrTheLeader() {
        List<String> awaited = new CopyOnWriteArrayList<>();
        cluster.on(OpCase.SNAPSHOT_CONFIRM, (_, request, _) -> {
            awaited.add(request.getSnapshotConfirm().getMember());
            return Answer.of(Response.newBuilder());
        });
        assertThat(install("--dry-run").out())
                .contains("n1 will then send only the log entries after index 5");
        assertThat(steps).containsExactly(SnapshotUpload.Step.PLAN);
        assertThat(awaited).containsExactly("");
    }

    @Test
    void refusesTheFileOfAnotherCluster() {
        cluster.named(new UUID(9, 9));
        assertNothingUploaded(6, "is from cluster", "snapshot restore");
    }

    @Test
    void refusesADamagedFile() throws IOException {
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
        assertNothingUploaded(9, "is damaged");
    }

    @Test
    void refusesABackupFromMemory() throws IOException {
        Files.write(file, SampleSnapshot.fromMemory().bytes());
        assertNothingUploaded(6, "the snapshot's history is empty");
    }

    @Test
    void pointsToACertificateIfTheNodeCannotCheckAPassword() {
        cluster.on(OpCase.SNAPSHOT_UPLOAD, (_, _, _) -> Answer.failed(ErrorCode.BUSY, "old users"));
        assertThat(install("--timeout", "2s").err()).contains("use an admin's certificate");
    }

    @Test
    void refusesIfTheLeaderIsOfAnOlderRelease() {
        cluster.on(
                OpCase.SNAPSHOT_CONFIRM, (_, _, _) -> Answer.failed(ErrorCode.INVALID, "unknown"));
        assertNothingUploaded(6, "leader n1 cannot check the snapshot file", "older than 2.1.0");
    }

    @Test
    void refusesIfTheNodeIsOfAnOlderRelease() {
        cluster.on(
                OpCase.SNAPSHOT_UPLOAD, (_, _, _) -> Answer.failed(ErrorCode.INVALID, "unknown"));
        assertNothingUploaded(6, "n3 cannot install a snapshot from a file", "older than 2.1.0");
    }
}
