package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Saves backups while n2, the follower that is asked first, has a fault. */
class SickNodeBackupTest {
    /** A snapshot that takes two requests to download. */
    private static final SampleSnapshot SAMPLE =
            SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(120, 10_000));

    private static final Answer BUSY = Answer.failed(ErrorCode.BUSY, "the node is still at work");

    private final FakeCluster cluster = new FakeCluster();
    private final FakeSnapshots snapshots = new FakeSnapshots(cluster, SAMPLE);

    @TempDir
    private Path dir;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result save(String options) {
        return cluster.cli().run(("snapshot save " + options.replace("~", dir + "/b")).split(" "));
    }

    private String saved(String options) {
        Result result = save(options);
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(dir.resolve("b")).hasBinaryContent(SAMPLE.bytes());
        assertThat(dir.toFile().list()).hasSize(1);
        return result.err();
    }

    private static boolean isSick(FakeNode node) {
        return node.id().equals("n2");
    }

    private void n2Reports(UnaryOperator<Status.Builder> change) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(isSick(node) ? change.apply(node.status()) : node.status())));
    }

    private void n2AnswersTakeWith(Answer answer) {
        cluster.on(
                OpCase.SNAPSHOT_TAKE,
                (node, request, body) ->
                        isSick(node) ? answer : snapshots.take(node, request, body));
    }

    private void n2HangsInTheDownload() {
        cluster.on(
                OpCase.SNAPSHOT_READ,
                (node, request, body) ->
                        isSick(node) && request.getSnapshotRead().getOffset() > 0
                                ? BUSY
                                : snapshots.read(node, request, body));
    }

    @Test
    void aFullDiskIsPassedOverUnlessTheUserHasNamedTheNode() {
        n2AnswersTakeWith(Answer.failed(ErrorCode.NO_SPACE, "no space for a snapshot"));
        assertThat(save("~ --node n2").exit()).isEqualTo(1);
        assertThat(saved("~")).contains("n2: no space for a snapshot; trying n3");
        assertThat(save("-").bytes()).isEqualTo(SAMPLE.bytes());
    }

    @Test
    void aNodeWithADiskAlarmIsNotAskedFirst() {
        n2Reports(status -> status.addAlarms("DISK_STALLED"));
        saved("~");
        assertThat(snapshots.asked).noneMatch(request -> request.startsWith("n2"));
    }

    @Test
    void beingBusyIsNoProgress() {
        AtomicLong free = new AtomicLong(1L << 30);
        n2Reports(status ->
                status.setSnapshotWrittenBytes(7).setDiskFreeBytes(free.decrementAndGet()));
        n2AnswersTakeWith(BUSY);
        assertThat(saved("~ --stall-timeout 500ms")).contains("no progress for 500 ms: n2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatKeepsWritingMayTakeLongerThanTheStallTimeout(boolean older) {
        AtomicLong takes = new AtomicLong();
        n2Reports(status -> older
                ? status.clearSnapshotWrittenBytes()
                : status.setSnapshotWrittenBytes(takes.get()));
        cluster.on(
                OpCase.SNAPSHOT_TAKE,
                (node, request, body) ->
                        takes.incrementAndGet() < 8 ? BUSY : snapshots.take(node, request, body));
        saved("~ --stall-timeout 500ms --node n2");
    }

    @Test
    void aDownloadWaitsBehindOtherWorkOfTheNodeAndShowsIt() {
        AtomicLong reads = new AtomicLong();
        n2Reports(status -> status.setSnapshotWrittenBytes(reads.get())
                .setSnapshotWork(SnapshotTransfer.newBuilder()
                        .setKind("verifying")
                        .setDoneBytes(reads.get() << 20)
                        .setTotalBytes(20 << 20)));
        cluster.on(
                OpCase.SNAPSHOT_READ,
                (node, request, body) ->
                        reads.incrementAndGet() < 16 ? BUSY : snapshots.read(node, request, body));
        assertThat(saved("~ --stall-timeout 500ms --node n2"))
                .containsPattern("n2 is verifying a snapshot: \\d+ of 20 MiB");
    }

    @Test
    void aDownloadThatHangsStartsOverOnTheNextNode() {
        n2HangsInTheDownload();
        assertThat(saved("~ --stall-timeout 500ms")).contains("no progress", "; trying n3");
    }

    @Test
    void standardOutputNeverGetsPartsOfTwoSnapshots() {
        n2HangsInTheDownload();
        Result result = save("- --stall-timeout 500ms");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.bytes()).hasSize(1 << 20);
        assertThat(result.err()).contains("discard the output", "--node ID");
    }

    @Test
    void aFaultOfThisMachineIsNotBlamedOnTheNode() throws IOException {
        Path gone = Files.createDirectory(dir.resolve("b"));
        cluster.on(OpCase.SNAPSHOT_TAKE, (node, request, body) -> {
            gone.toFile().delete();
            return snapshots.take(node, request, body);
        });
        assertThat(save("~/x.snap").err()).contains("cannot write").doesNotContain("trying");
    }

    @Test
    void aBackupWithoutAQuorumNamesTheEntriesThatItLeavesOut() {
        assertThat(saved("~ --stale")).doesNotContain("The backup omits");
        n2Reports(status -> status.setLastIndex(123));
        assertThat(saved("~ --stale --overwrite --quiet"))
                .containsPattern("omits 3 log entries that n. .*\\(index 121 to 123\\)");
        Result json = save("~ --stale --overwrite --quiet -o json");
        assertThat(json.out()).contains("\"leftOutEntries\":3");
        assertThat(json.err()).isEmpty();
    }

    @Test
    void aBackupThatMayLackAcknowledgedWritesIsAPartialResult() {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status =
                    node.status().clearLeader().setRole("follower").clearPeers();
            return Answer.of(Response.newBuilder().setStatus(status.setLastIndex(123)));
        });
        cluster.on(OpCase.ARCHIVE_READ, (node, request, body) -> {
            return Answer.of(Response.newBuilder().setCode(ErrorCode.CORRUPT.number()));
        });
        Result result = save("~ --stale");
        assertThat(result.exit()).as(result.err()).isEqualTo(11);
        assertThat(result.out()).startsWith("Saved ");
        assertThat(result.err())
                .contains("omits 3 log entries", "may be missing acknowledged writes");
    }
}
