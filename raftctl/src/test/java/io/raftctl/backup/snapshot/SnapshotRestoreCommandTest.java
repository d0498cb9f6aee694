package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.FakeNode.Behaviour;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftctl.storage.files.StartRevision;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Restore.StepCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code raftctl snapshot restore} against a fake running cluster. */
class SnapshotRestoreCommandTest {
    private static final SampleSnapshot SAMPLE = SampleSnapshot.small();

    private static final UUID ANOTHER = new UUID(-1, 8);

    private final FakeCluster cluster = new FakeCluster();
    private final FakeStore store = new FakeStore(cluster);

    @TempDir
    private Path dir;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.write(dir.resolve("x.snap"), SAMPLE.bytes());
        cluster.named(SampleLog.CLUSTER);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result restore(String... more) {
        return restore(cluster.cli(), more);
    }

    private Result restore(Cli cli, String... more) {
        String[] words = {"snapshot", "restore", file.toString()};
        String[] all = Arrays.copyOf(words, words.length + more.length);
        System.arraycopy(more, 0, all, words.length, more.length);
        return cli.run(all);
    }

    /** Overrides the cluster's answer to one kind of restore step. */
    private void at(StepCase step, Behaviour behaviour) {
        cluster.on(
                OpCase.RESTORE,
                (node, request, body) -> request.getRestore().getStepCase() == step
                        ? behaviour.answer(node, request, body)
                        : store.restore(node, request, body));
    }

    @Test
    void sendsKeysInOrderAndCommits() {
        Result result = restore("--yes");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo("Restored 3 keys from " + file + "\n");
        assertThat(result.err()).isEmpty();
        assertThat(store.asked).containsExactly("begin 3", "batch 0 of 3", "commit", "advance");
        assertThat(store.keys).isSorted().hasSize(3);
    }

    @Test
    void jsonHasEveryKey() {
        JsonObject done = restore("--yes", "-o", "json").json();
        assertThat(done.keySet())
                .containsExactly(
                        "schema",
                        "file",
                        "changed",
                        "dryRun",
                        "wouldChange",
                        "clusterId",
                        "sourceClusterId",
                        "index",
                        "term",
                        "createdAt",
                        "checksum",
                        "keys",
                        "skippedKeys",
                        "skipped",
                        "keptKeys",
                        "kept",
                        "stateBytes",
                        "keysBefore",
                        "revisionBefore",
                        "revision",
                        "skippedUsers",
                        "skippedRoles",
                        "unprotected");
        assertThat(done.get("dryRun").getAsBoolean()).isFalse();
        assertThat(done.get("keys").getAsLong()).isEqualTo(3);
        assertThat(done.get("keysBefore").getAsLong()).isEqualTo(7);
        assertThat(done.get("revisionBefore").getAsLong()).isEqualTo(40);
        assertThat(done.get("revision").getAsLong()).isEqualTo(42);
        JsonObject plan = restore("--dry-run", "-o", "json").json();
        assertThat(plan.keySet()).isEqualTo(done.keySet());
        assertThat(plan.get("dryRun").getAsBoolean()).isTrue();
        assertThat(plan.get("revision").isJsonNull()).isTrue();
    }

    @Test
    void dryRunOnlyPrintsThePlan() {
        Result result = restore("--dry-run");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .contains("Now    7 keys\n", "After  3 keys, as of 2023-11-14 22:13:20Z\n");
        assertThat(store.asked).isEmpty();
    }

    @Test
    void dryRunKnowsThatTheDisksAreTooSmall() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(
                        Response.newBuilder().setStatus(node.status().setRestoreLimit(10))));

        Result result = restore("--dry-run");

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("the disks have space for only 10 B");
    }

    @Test
    void asksForConfirmation() {
        Result nobody = restore();
        assertThat(nobody.exit()).isEqualTo(2);
        assertThat(nobody.err()).contains("add --yes");
        Cli no = cluster.cli().with("RAFTCTL_STDIN_TTY", "1").stdin("n\n");
        Result refused = restore(no);
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("Now    7 keys", "After  3 keys", "[y/N]");
        assertThat(store.asked).isEmpty();
        Cli yes = cluster.cli().with("RAFTCTL_STDIN_TTY", "1").stdin("y\n");
        assertThat(restore(yes).exit()).isZero();
        assertThat(store.asked).contains("commit");
    }

    @Test
    void sendsNothingFromDamagedFile() throws IOException {
        Files.write(file, Arrays.copyOf(SAMPLE.bytes(), SAMPLE.bytes().length - 1));
        assertThat(restore("--yes").exit()).isEqualTo(9);
        byte[] flipped = SAMPLE.bytes().clone();
        flipped[flipped.length / 2] ^= 4;
        Files.write(file, flipped);
        Result damaged = restore("--yes");
        assertThat(damaged.exit()).isEqualTo(9);
        assertThat(damaged.err()).contains(file + " is damaged\n  offset ");
        Files.writeString(file, "something else");
        assertThat(restore("--yes", "-o", "json").error().get("error").getAsString())
                .isEqualTo("CORRUPT");
        Files.delete(file);
        assertThat(restore("--yes").exit()).isEqualTo(7);
        assertThat(store.asked).isEmpty();
    }

    @Test
    void sendsLargeFileInBatches() throws IOException {
        SampleLog log = new SampleLog(new UUID(3, 3)).fill(120, 22_000);
        Files.write(file, SampleSnapshot.of(log).bytes());
        Result result = restore("--yes");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(store.asked).hasSizeGreaterThan(10).endsWith("commit", "advance");
        assertThat(store.keys).isSorted().doesNotHaveDuplicates();
        assertThat(store.values()).hasSizeGreaterThan(115 * 22_000);
        assertThat(result.err()).contains("Sending the keys: ", " of 2.4 MiB, about ", " s left");
        assertThat(restore("--yes", "-q").err()).isEmpty();
    }

    /** The fake nodes reject every batch with more than one key. */
    @Test
    void splitsOversizedBatch() {
        at(
                StepCase.BATCH,
                (node, request, body) -> request.getRestore().getBatch().getKeysCount() > 1
                        ? Answer.failed(ErrorCode.TOO_LARGE, "over the limit")
                        : store.restore(node, request, body));
        assertThat(restore("--yes").exit()).isZero();
        assertThat(store.asked)
                .containsExactly(
                        "begin 3",
                        "batch 0 of 1",
                        "batch 1 of 1",
                        "batch 2 of 1",
                        "commit",
                        "advance");
        assertThat(store.keys).isSorted().hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(
            value = StepCase.class,
            names = {"BEGIN", "BATCH", "ADVANCE", "COMMIT"})
    void retriesStepWithUnknownOutcome(StepCase step) {
        cluster.named(ANOTHER);
        AtomicInteger tries = new AtomicInteger();
        at(step, (node, request, body) -> {
            Answer answer = store.restore(node, request, body);
            return tries.incrementAndGet() <= 2
                    ? Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "not known in time")
                    : answer;
        });
        Result result = restore("--yes", "--force", "--timeout", "20s");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(store.keys).isSorted().hasSize(3);
        assertThat(store.asked).doesNotContain("abort");
    }

    @Test
    void failsWhenSupersededByAnotherRestore() {
        at(
                StepCase.BATCH,
                (node, request, body) ->
                        Answer.failed(ErrorCode.NOT_FOUND, "there is no such restore"));
        Result result = restore("--yes");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("there is no such restore", "no key has changed");
        assertThat(store.asked).containsExactly("begin 3", "abort");
    }

    @Test
    void abortsBeforeCommitWithoutLeader() {
        at(
                StepCase.BATCH,
                (node, request, body) -> Answer.failed(ErrorCode.NO_LEADER, "no leader is known"));
        Result result = restore("--yes", "--stall-timeout", "600ms", "--timeout", "30s");
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.err())
                .contains("no progress for 600 ms: ", "no key has changed")
                .doesNotContain("ten minutes");
        assertThat(store.asked).contains("abort").doesNotContain("commit");
    }

    @Test
    void batchWithUnknownOutcomeChangesNoKey() {
        at(
                StepCase.BATCH,
                (node, request, body) ->
                        Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "not known to be committed"));
        Result result = restore("--yes", "--stall-timeout", "600ms", "--timeout", "30s");
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.err()).contains("no key has changed");
    }

    @Test
    void commitWithUnknownOutcomeExplainsHowToCheck() {
        at(
                StepCase.COMMIT,
                (node, request, body) ->
                        Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "not known to be committed"));
        Result result = restore("--yes", "--stall-timeout", "600ms", "--timeout", "30s");
        assertThat(result.exit()).isEqualTo(10);
        assertThat(result.err())
                .contains(
                        "may have taken effect", "revision above 41", "raftctl kv scan --limit 1");
        assertThat(store.asked).doesNotContain("abort");
    }

    @Test
    void aCommitThatIsRefusedChangesNothing() {
        at(
                StepCase.COMMIT,
                (node, request, body) -> Answer.failed(ErrorCode.FAILED, "not what was announced"));
        Result result = restore("--yes");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("not what was announced", "no key has changed");
        assertThat(store.asked).endsWith("abort");
    }

    @Test
    void failsWhenClusterIsUnreachable() {
        for (int i = 1; i <= 3; i++) {
            cluster.node(i).close();
        }
        assertThat(restore("--yes", "--timeout", "500ms").exit()).isEqualTo(3);
    }

    @Test
    void anotherClustersKeysAreReplacedOnlyByForce() {
        cluster.named(ANOTHER);
        for (Result refused : List.of(
                restore("--yes"),
                restore("--dry-run"),
                cluster.cli().run("snapshot", "restore", dir.toString(), "--yes"),
                cluster.cli().stdin(SAMPLE.bytes()).run("snapshot", "restore", "-", "--yes"))) {
            assertThat(refused.exit()).isEqualTo(6);
            assertThat(refused.err())
                    .contains("another cluster, 00000000", "7 keys of cluster ffffffff", "--force");
        }
        assertThat(store.asked).isEmpty();
        assertThat(restore("--dry-run", "--force").out())
                .contains(file + " is from another cluster: 00000000");
        assertThat(restore("--yes", "--force").exit()).isZero();
    }

    @Test
    void revisionJumpsToTheClockForAnotherCluster() {
        cluster.named(ANOTHER);
        long before = StartRevision.of(0, 0, null, System.currentTimeMillis());
        assertThat(restore("--yes", "--force").exit()).isZero();
        assertThat(restore("--yes", "--force", "--bump-revision=2000000000").exit())
                .isZero();
        // Each restore also steps past the revision of its commit, which is 42.
        assertThat(store.advances)
                .filteredOn(to -> to != 43)
                .hasSize(2)
                .isSorted()
                .allMatch(to -> to >= before);
    }

    @Test
    void clusterThatCannotJumpIsNotRestored() {
        at(StepCase.ADVANCE, (node, request, body) -> Answer.failed(ErrorCode.REFUSED, "level"));
        Result result = restore("--yes", "--force", "--bump-revision=2000000000");

        assertThat(result.exit()).isEqualTo(6);
        assertThat(store.asked).endsWith("abort");
    }
}
