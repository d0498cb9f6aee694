package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.storage.SnapshotDamage;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import io.raftd.text.Phrases;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code raftctl snapshot save} against a fake cluster. */
class SnapshotSaveCommandTest {
    /** A snapshot that takes three requests to download. */
    private static final SampleSnapshot SAMPLE = sample(120);

    private static final int PIECE = 1 << 20;

    private final FakeCluster cluster = new FakeCluster();
    private final FakeSnapshots snapshots = new FakeSnapshots(cluster, SAMPLE);

    @TempDir
    private Path dir;

    private static SampleSnapshot sample(long index) {
        return SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(index, 22_000));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Path file() {
        return dir.resolve("x.snap");
    }

    private Cli cli() {
        return cluster.cli().with("RAFTCTL_TIMEOUT", "10s");
    }

    private Result save(String... more) {
        String[] words = Arrays.copyOf(
                new String[] {"snapshot", "save", file().toString()}, 3 + more.length);
        System.arraycopy(more, 0, words, 3, more.length);
        return cli().run(words);
    }

    private void assertNothingIsLeft() {
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void compressedStreamReportsItsOwnSize() {
        Result result = cluster.cli().run("snapshot", "save", "-", "--compress");
        assertThat(result.err())
                .contains("Saved to stdout: " + Phrases.size(result.bytes().length) + ",");
    }

    @Test
    void savesExactCopyWithOwnerOnlyPermissions() throws IOException {
        Result result = save();
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .isEqualTo("Saved " + file() + ": 2.4 MiB, 118 keys, up to index 120\n");
        assertThat(file()).hasBinaryContent(SAMPLE.bytes());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
        assertThat(dir.toFile().list()).containsExactly("x.snap");
        assertThat(snapshots.asked)
                .containsExactly(
                        "n2 take 120", "n2 read 0", "n2 read " + PIECE, "n2 read " + 2 * PIECE);
    }

    @Test
    void overwriteKeepsTheBackupOfAnotherCluster() throws IOException {
        ByteArrayOutputStream foreign = new ByteArrayOutputStream();
        SnapshotReader sample = new SnapshotReader(
                new ByteArrayInputStream(SampleSnapshot.small().bytes()));
        SnapshotWriter writer =
                new SnapshotWriter(foreign, new UUID(-1, 4), sample.header().point());
        sample.state().transferTo(writer);
        writer.end();
        Files.write(file(), foreign.toByteArray());
        assertThat(save("--overwrite", "-q").err()).contains("as " + file() + ".ffffffff");
        assertThat(save("--overwrite", "-q").err()).isEmpty();
        assertThat(file()).hasBinaryContent(SAMPLE.bytes());

        Files.write(file(), foreign.toByteArray());
        Path stopped = SampleLog.stoppedNode(dir.resolve("data"));
        assertThat(save("--overwrite", "--data-dir", stopped.toString()).exit()).isZero();
        assertThat(dir.resolve("x.snap.ffffffff")).hasBinaryContent(foreign.toByteArray());
        assertThat(dir.toFile().list())
                .containsExactlyInAnyOrder(
                        "data", "x.snap", "x.snap.ffffffff", "x.snap.ffffffff.2");
        for (String verb : List.of("verify", "inspect")) {
            assertThat(cli().run("snapshot", verb, dir.toString()).exit()).isZero();
        }
    }

    @Test
    void overwriteKeepsTheBackupOfEtcd() throws IOException {
        byte[] etcd = HexFormat.of().parseHex("00".repeat(16) + "edda0ced02000000");
        Files.write(file(), etcd);
        assertThat(save("--overwrite", "-q").err()).contains("as " + file() + ".etcd");
        assertThat(dir.resolve("x.snap.etcd")).hasBinaryContent(etcd);
        assertThat(file()).hasBinaryContent(SAMPLE.bytes());
    }

    @Test
    void stoppedMemberGivesItsWholeLog() throws IOException {
        Path stopped = SampleLog.stoppedMember(dir.resolve("data"));
        Result result = save("--data-dir", stopped.toString());
        assertThat(result.out()).contains("3 keys, as of index 5");
        assertThat(result.err()).isEmpty();
    }

    @Test
    void theDocumentHasEveryKeyInOrder() {
        JsonObject saved = save("-o", "json").json();
        assertThat(String.join(" ", saved.keySet()))
                .isEqualTo("schema file index term clusterId members leaseMs keys sessions"
                        + " users roles authentication revision"
                        + " stateBytes fileBytes checksum createdAt source version valid"
                        + " changed dryRun wouldChange");
        assertThat(saved.get("file").getAsString()).isEqualTo(file().toString());
        assertThat(saved.get("checksum").getAsString()).isEqualTo(SAMPLE.info().getDigest());
        assertThat(saved.get("fileBytes").getAsLong()).isEqualTo(SAMPLE.bytes().length);
        assertThat(saved.get("source").isJsonNull()).isTrue();
        assertThat(saved.get("valid").getAsBoolean()).isTrue();
    }

    @Test
    void hidesProgressInQuietAndJsonModes() {
        assertThat(save().err())
                .matches("Reading the snapshot of n2: 1 of 2.4 MiB, about \\d+ s left\n");
        assertThat(save("--overwrite", "-q").err()).isEmpty();
        assertThat(save("--overwrite", "-o", "json").err()).isEmpty();
    }

    @Test
    void aFileThatExistsIsReplacedOnlyOnRequest() throws IOException {
        Files.writeString(file(), "mine");
        Result refused = save();
        assertThat(refused.exit()).isEqualTo(6);
        assertThat(refused.err()).contains(file() + " exists", "--overwrite");
        assertThat(file()).hasContent("mine");
        assertThat(snapshots.asked).isEmpty();
        assertThat(save("--overwrite").exit()).isZero();
        assertThat(file()).hasBinaryContent(SAMPLE.bytes());
        assertThat(dir.toFile().list()).containsExactly("x.snap");
    }

    @Test
    void writesThroughSymbolicLink() throws IOException {
        Path kept = Files.writeString(dir.resolve("kept"), "old");
        Files.createSymbolicLink(file(), kept);
        assertThat(save().exit()).isEqualTo(6);
        assertThat(save("--overwrite").exit()).isZero();
        assertThat(file()).isSymbolicLink();
        assertThat(kept).hasBinaryContent(SAMPLE.bytes());
    }

    @Test
    void rejectsInvalidTargetBeforeAnyRequest() throws IOException {
        Files.createDirectory(file());
        Result directory = save("--stale");
        assertThat(directory.exit()).isEqualTo(2);
        assertThat(directory.err()).contains("cannot save to a directory");
        Files.delete(file());
        Files.createSymbolicLink(file(), Path.of("/dev/null"));
        assertThat(save("--overwrite").exit()).isEqualTo(2);
        Files.delete(file());
        Result none = cli().run("snapshot", "save", dir + "/none/x.snap");
        assertThat(none.exit()).isEqualTo(7);
        assertThat(none.err()).contains("directory " + dir + "/none does not exist");
        assertThat(cli().run("snapshot", "save").exit()).isEqualTo(2);
        assertThat(snapshots.asked).isEmpty();
    }

    @Test
    void usesLeaderWhenAllFollowersLag() {
        cluster.lag(cluster.node(2), 5000).lag(cluster.node(3), 5000);
        assertThat(save().exit()).isZero();
        assertThat(snapshots.asked).contains("n1 take 120");
    }

    @Test
    void usesNamedNode() {
        assertThat(save("--node", cluster.node(3).address()).exit()).isZero();
        assertThat(snapshots.asked).startsWith("n3 take 120");
        assertThat(save("--overwrite", "--node", "n9").exit()).isEqualTo(7);
        cluster.node(2).close();
        Result silent = save("--overwrite", "--node", "n2");
        assertThat(silent.exit()).isEqualTo(3);
        assertThat(silent.err()).contains("n2 is unreachable", "refused");
    }

    @Test
    void waitsUntilNodeAppliesCommittedEntries() {
        AtomicLong applied = new AtomicLong(110);
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(
                                node.id().equals("n3")
                                        ? node.status().setAppliedIndex(applied.getAndIncrement())
                                        : node.status())));
        Result result = save("--node", "n3");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(applied.get()).isEqualTo(121);
        assertThat(result.err()).contains("n3 is catching up: ");
    }

    @Test
    void timesOutWhenNodeStopsApplying() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(
                        Response.newBuilder().setStatus(node.status().setAppliedIndex(110))));
        Result result = save("--stall-timeout", "300ms", "--node", "n2");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.err())
                .contains("no progress for 300 ms: n2 has applied only 110 of 120 entries");
        assertThat(snapshots.asked).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void withoutALeaderNothingIsSaved() {
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.NO_LEADER, "no leader is known"));
        Result result =
                cluster.cli().run("snapshot", "save", file().toString(), "--timeout", "500ms");
        assertThat(result.exit()).isEqualTo(4);
        assertNothingIsLeft();
    }

    @Test
    void waitsForBusyNode() {
        AtomicLong takes = new AtomicLong();
        AtomicLong reads = new AtomicLong();
        cluster.on(
                OpCase.SNAPSHOT_TAKE,
                (node, request, body) -> takes.incrementAndGet() < 3
                        ? Answer.failed(ErrorCode.BUSY, "the node is still at work")
                        : snapshots.take(node, request, body));
        cluster.on(
                OpCase.SNAPSHOT_READ,
                (node, request, body) -> reads.incrementAndGet() % 2 == 0
                        ? Answer.failed(ErrorCode.BUSY, "the node is still at work")
                        : snapshots.read(node, request, body));
        Result result = save();
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(file()).hasBinaryContent(SAMPLE.bytes());
    }

    @Test
    void startsOverWhenSnapshotIsReplaced() {
        SampleSnapshot newer = sample(121);
        cluster.on(OpCase.SNAPSHOT_READ, (node, request, body) -> {
            if (request.getSnapshotRead().getOffset() > 0) {
                snapshots.replace(newer);
            }
            return snapshots.read(node, request, body);
        });
        Result result = save();
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).contains("there is no such snapshot here; starting again");
        assertThat(file()).hasBinaryContent(newer.bytes());
        assertThat(dir.toFile().list()).containsExactly("x.snap");
    }

    @Test
    void failsWhenSnapshotKeepsDisappearing() {
        cluster.on(
                OpCase.SNAPSHOT_READ,
                (node, request, body) -> Answer.failed(ErrorCode.NOT_FOUND, "gone"));
        Result result = save();
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.err()).contains("n2: gone");
        assertNothingIsLeft();
    }

    @Test
    void rejectsOutdatedSnapshot() {
        snapshots.replace(SampleSnapshot.small());
        Result result = save();
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("ends at index 5, but must include index 120");
        assertNothingIsLeft();
    }

    @Test
    void aDamagedStreamIsRefused() {
        Result flipped = saveOf(bytes -> bytes[bytes.length / 2] ^= 1);
        assertThat(flipped.exit()).isEqualTo(9);
        assertThat(flipped.err())
                .contains(
                        "the snapshot of n2 is damaged; trying n3",
                        "the snapshot of n1 is damaged\n  offset ",
                        "wrong block checksum",
                        "next: save the snapshot from another node with --node");
        Result foreign = saveOf(bytes -> Arrays.fill(bytes, (byte) 'x'));
        assertThat(foreign.exit()).isEqualTo(9);
        assertThat(foreign.err()).contains("not a snapshot");
    }

    @ParameterizedTest
    @EnumSource
    void damagedDownloadIsNotSaved(SnapshotDamage damage) {
        byte[] bytes = damage.of(SAMPLE.bytes());
        snapshots.replace(new SampleSnapshot(
                SAMPLE.info().toBuilder().setBytes(bytes.length).build(), bytes));
        assertThat(save().exit()).isEqualTo(9);
        assertNothingIsLeft();
    }

    private interface Corruption {
        void apply(byte[] bytes);
    }

    private Result saveOf(Corruption corruption) {
        byte[] bytes = SAMPLE.bytes().clone();
        corruption.apply(bytes);
        snapshots.replace(new SampleSnapshot(SAMPLE.info(), bytes));
        Result result = save();
        assertNothingIsLeft();
        return result;
    }

    /**
     * The downloaded file is a valid snapshot, but the node announced a different digest for it.
     */
    @Test
    void rejectsSnapshotWithWrongDigest() {
        snapshots.replace(new SampleSnapshot(
                SAMPLE.info().toBuilder().setDigest("0".repeat(64)).build(), SAMPLE.bytes()));
        Result result = save();
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err())
                .contains("wrong SHA-256", "received " + SAMPLE.info().getDigest());
        assertNothingIsLeft();
    }

    @Test
    void rejectsChunksThatDoNotMatchSnapshot() {
        for (Answer answer : List.of(
                new Answer(Response.newBuilder().setSnapshotRead(SAMPLE.info()), new byte[0]),
                new Answer(
                        Response.newBuilder().setSnapshotRead(SAMPLE.info()),
                        Arrays.copyOf(SAMPLE.bytes(), SAMPLE.bytes().length + 1)),
                new Answer(
                        Response.newBuilder()
                                .setSnapshotRead(SAMPLE.info().toBuilder().setTerm(9)),
                        SAMPLE.bytes()))) {
            cluster.on(OpCase.SNAPSHOT_READ, (node, request, body) -> answer);
            Result result = save();
            assertThat(result.exit()).isEqualTo(9);
            assertThat(result.err()).contains("does not match its snapshot");
            assertNothingIsLeft();
        }
    }

    @Test
    void timesOutWhenNodeStopsAnswering() {
        CountDownLatch never = new CountDownLatch(1);
        cluster.on(OpCase.SNAPSHOT_READ, (node, request, body) -> {
            if (request.getSnapshotRead().getOffset() > 0) {
                await(never);
            }
            return snapshots.read(node, request, body);
        });
        Result result = save("--stall-timeout", "1s", "--node", "n2");
        never.countDown();
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("no progress for 1 s: n2 does not answer");
        assertNothingIsLeft();
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    @Test
    void interruptLeavesNoFile() throws Exception {
        CountDownLatch half = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        cluster.on(OpCase.SNAPSHOT_READ, (node, request, body) -> {
            if (request.getSnapshotRead().getOffset() > 0) {
                half.countDown();
                await(never);
            }
            return snapshots.read(node, request, body);
        });
        CompletableFuture<Result> ended = new CompletableFuture<>();
        Thread thread = new Thread(() -> ended.complete(save("--timeout", "60s")));
        thread.start();
        await(half);
        assertThat(dir.toFile().list()).hasSize(1);
        thread.interrupt();
        Result result = ended.get(60, TimeUnit.SECONDS);
        never.countDown();
        assertThat(result.exit()).isEqualTo(130);
        assertNothingIsLeft();
    }

    @Test
    void writesOnlyTheSnapshotToStandardOutput() {
        for (String format : List.of("table", "json")) {
            Result result = cli().run("snapshot", "save", "-", "-o", format);
            assertThat(result.exit()).as(result.err()).isZero();
            assertThat(result.bytes()).isEqualTo(SAMPLE.bytes());
            assertThat(result.err()).contains("Saved to stdout: 2.4 MiB, 118 keys");
        }
        assertThat(Path.of("-")).doesNotExist();
    }

    @Test
    void doesNotStartOverOnStandardOutput() {
        cluster.on(OpCase.SNAPSHOT_READ, (node, request, body) -> {
            if (request.getSnapshotRead().getOffset() > 0) {
                snapshots.replace(sample(121));
            }
            return snapshots.read(node, request, body);
        });
        Result result = cli().run("snapshot", "save", "-");
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.bytes()).hasSize(PIECE);
        assertThat(result.err()).contains("discard the output", "next: run this command again");
    }
}
