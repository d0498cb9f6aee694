package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.Main;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.testing.Subprocess;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the snapshot verbs leave behind on SIGTERM. */
@Tag("slow")
class SignalTest {
    private static final SampleSnapshot SAMPLE =
            SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(120, 22_000));

    private final FakeCluster cluster = new FakeCluster();
    private final FakeSnapshots snapshots = new FakeSnapshots(cluster, SAMPLE);

    @TempDir
    private Path dir;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void sigtermLeavesNoFile() throws Exception {
        CountDownLatch half = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        cluster.on(OpCase.SNAPSHOT_READ, (node, request, body) -> {
            if (request.getSnapshotRead().getOffset() > 0) {
                half.countDown();
                await(ended);
            }
            return snapshots.read(node, request, body);
        });
        Process process = snapshot("save", dir.resolve("x.snap").toString()).start();
        try {
            await(half);
            assertThat(dir.toFile().list()).hasSize(1);
            process.destroy();
            assertThat(Subprocess.exitCode(process)).isEqualTo(143);
            assertThat(dir).isEmptyDirectory();
        } finally {
            ended.countDown();
            process.destroyForcibly();
        }
    }

    @Test
    void installErasesItsBarAndSaysThatTheTransferGoesOn() throws Exception {
        CountDownLatch repeated = new CountDownLatch(3);
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setSnapshotWork(
                                        SnapshotTransfer.newBuilder().setKind("loading")))));
        cluster.on(OpCase.SNAPSHOT_SEND, (node, request, body) -> {
            repeated.countDown();
            Response.Builder response = Response.newBuilder();
            response.getSnapshotSentBuilder().getSnapshotBuilder().setIndex(9000);
            return Answer.of(response);
        });
        Path said = dir.resolve("said");
        Process process = snapshot("install", "n3")
                .env("RAFTCTL_STDERR_TTY", "1")
                .output(said)
                .start();
        try {
            await(repeated);
            process.destroy();
            assertThat(Subprocess.exitCode(process)).isEqualTo(143);
            assertThat(said)
                    .content()
                    .contains("\r\033[Kraftctl: interrupted; the leader is still sending")
                    .endsWith("wait caught-up=n3\n");
        } finally {
            process.destroyForcibly();
        }
    }

    private Subprocess snapshot(String verb, String argument) {
        return Subprocess.of(Subprocess.java(Main.class))
                .with("-e", cluster.endpoints(), "snapshot", verb, argument)
                .mergeErrors()
                .output(Redirect.DISCARD);
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }
}
