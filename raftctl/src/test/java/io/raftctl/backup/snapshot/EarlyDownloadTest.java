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
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.storage.SnapshotDamage;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code raftctl snapshot save} reads a snapshot that its node is still writing. */
class EarlyDownloadTest {
    private static final SampleSnapshot SAMPLE =
            SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(120, 22_000));
    private static final int SIZE = SAMPLE.bytes().length;
    private static final int MIB = 1 << 20;

    /** Its size is an estimate, and too low. */
    private static final SnapshotInfo UNFINISHED =
            SAMPLE.info().toBuilder().clearDigest().setBytes(MIB).build();

    private final FakeCluster cluster = new FakeCluster();
    private final List<Boolean> takesEarly = new CopyOnWriteArrayList<>();

    /** The answers to the reads. The last one is repeated. */
    private final Queue<Supplier<Answer>> reads = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path dir;

    @BeforeEach
    void serve() {
        cluster.on(OpCase.SNAPSHOT_TAKE, (node, request, body) -> {
            takesEarly.add(request.getSnapshotTake().getEarly());
            return request.getSnapshotTake().getEarly()
                    ? Answer.of(Response.newBuilder().setSnapshotTaken(UNFINISHED))
                    : Answer.failed(ErrorCode.FAILED, "cannot take a snapshot: the disk is full");
        });
        cluster.on(
                OpCase.SNAPSHOT_READ,
                (node, request, body) ->
                        (reads.size() > 1 ? reads.remove() : reads.element()).get());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Answer part(SnapshotInfo info, int from, int to) {
        return new Answer(
                Response.newBuilder().setSnapshotRead(info),
                Arrays.copyOfRange(SAMPLE.bytes(), from, to));
    }

    private void answer(SnapshotInfo info, int from, int to) {
        reads.add(() -> part(info, from, to));
    }

    private Result save(String stallTimeout) {
        return cluster.cli()
                .run(
                        "snapshot",
                        "save",
                        dir + "/x.snap",
                        "--node=n2",
                        "--stall-timeout=" + stallTimeout);
    }

    private void assertFails(String stallTimeout, String message) {
        Result result = save(stallTimeout);
        assertThat(result.exit()).isNotZero();
        assertThat(result.err()).contains(message);
        assertThat(dir).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followsTheWriterToTheEnd(boolean allBytesComeEarly) {
        int early = allBytesComeEarly ? SIZE : 2 * MIB;
        answer(UNFINISHED, 0, 0);
        answer(UNFINISHED, 0, MIB);
        answer(UNFINISHED, MIB, early);
        answer(UNFINISHED, early, early);
        answer(SAMPLE.info(), early, SIZE);
        Result result = save("60s");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(dir.resolve("x.snap")).hasBinaryContent(SAMPLE.bytes());
    }

    @Test
    void abandonedSnapshotIsNoBackupEvenIfAllItsBytesCame() {
        answer(UNFINISHED, 0, SIZE);
        reads.add(() -> Answer.failed(ErrorCode.NOT_FOUND, "gone"));
        assertFails("60s", "the disk is full");
        assertThat(takesEarly).containsExactly(true, false);
    }

    @Test
    void finishedSnapshotMustBeTheOneThatWasRead() {
        answer(UNFINISHED, 0, SIZE);
        answer(SAMPLE.info().toBuilder().setDigest("0".repeat(64)).build(), SIZE, SIZE);
        assertFails("60s", "wrong SHA-256");
        for (SnapshotInfo.Builder other : List.of(
                SAMPLE.info().toBuilder().setBytes(SIZE - 1),
                SAMPLE.info().toBuilder().setBytes(SIZE + 1),
                SAMPLE.info().toBuilder().setIndex(121))) {
            reads.clear();
            answer(UNFINISHED, 0, SIZE);
            answer(other.build(), SIZE, SIZE);
            assertFails("60s", "does not match its snapshot");
        }
    }

    @Test
    void hungWriterIsAStall() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status().setSnapshotWrittenBytes(MIB))));
        answer(UNFINISHED, 0, MIB);
        answer(UNFINISHED, MIB, MIB);
        assertFails("300ms", "no progress for 300 ms: n2 is writing a snapshot");
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIPPED_BIT", "SWAPPED_BLOCKS", "CUT_AFTER_A_BLOCK"})
    void fileThatChangesOnTheDiskIsNotPublished(SnapshotDamage damage) {
        answer(UNFINISHED, 0, MIB);
        reads.add(() -> {
            File written = Objects.requireNonNull(dir.toFile().listFiles())[0];
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> written.length() == MIB);
            try {
                Files.write(written.toPath(), damage.of(Arrays.copyOf(SAMPLE.bytes(), MIB)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return part(SAMPLE.info(), MIB, SIZE);
        });
        assertFails("60s", "was corrupted while being written to disk");
    }

    @Test
    void standardOutputWaitsForAFinishedSnapshot() {
        Result result = cluster.cli().run("snapshot", "save", "-");
        assertThat(result.bytes()).isEmpty();
        assertThat(takesEarly).containsOnly(false);
    }
}
