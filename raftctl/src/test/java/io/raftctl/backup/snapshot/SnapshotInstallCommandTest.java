package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotSent;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TransferReport;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code raftctl snapshot install} against a fake cluster with a lagging follower. */
class SnapshotInstallCommandTest {
    private static final SnapshotInfo SNAPSHOT = SnapshotInfo.newBuilder()
            .setIndex(150)
            .setTerm(7)
            .setBytes(1000)
            .setDigest("abc")
            .build();

    private final FakeCluster cluster = new FakeCluster();
    private final List<String> asked = new CopyOnWriteArrayList<>();

    /** The leader's log ends at index 220, and n3 has acknowledged index 120. */
    @BeforeEach
    void leaveN3Behind() {
        cluster.lag(cluster.node(2), 100).lag(cluster.node(3), 100);
        cluster.on(OpCase.SNAPSHOT_SEND, (node, request, body) -> send(node, request, false));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Answer send(FakeNode node, Request request, boolean unchanged) {
        if (!node.id().equals("n1")) {
            return Answer.failed(ErrorCode.NOT_LEADER, "n1 leads");
        }
        asked.add(request.getSnapshotSend().getNode());
        return Answer.of(Response.newBuilder()
                .setSnapshotSent(
                        SnapshotSent.newBuilder().setUnchanged(unchanged).setSnapshot(SNAPSHOT)));
    }

    private void reporting(UnaryOperator<Status.Builder> change) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) ->
                        Answer.of(Response.newBuilder().setStatus(change.apply(node.status()))));
    }

    private void n3Reports(Supplier<TransferReport.Builder> report) {
        reporting(status -> status.getNode().equals("n3") && !asked.isEmpty()
                ? status.setTransferReport(report.get().setIndex(150))
                : status);
    }

    private static TransferReport.Builder loading(long doneBytes) {
        return TransferReport.newBuilder()
                .setPass(SnapshotTransfer.newBuilder()
                        .setKind("loading")
                        .setDoneBytes(doneBytes)
                        .setTotalBytes(1000));
    }

    private static TransferReport.Builder ended(String result) {
        return TransferReport.newBuilder().setResult(result);
    }

    @Test
    void waitsUntilMemberCatchesUp() {
        n3Reports(() -> ended("overtaken"));
        cluster.on(OpCase.SNAPSHOT_SEND, (node, request, body) -> {
            Answer answer = send(node, request, false);
            if (asked.size() == 2) {
                cluster.lag(cluster.node(3), 10);
            }
            return answer;
        });
        Result result =
                cluster.cli().run("snapshot", "install", "n3", "--timeout", "20s", "-o", "json");
        assertThat(result.exit()).as(result.err()).isZero();
        JsonObject json = result.json();
        assertThat(json.keySet())
                .containsExactly(
                        "schema",
                        "node",
                        "changed",
                        "dryRun",
                        "wouldChange",
                        "installed",
                        "index",
                        "term",
                        "fileBytes",
                        "checksum");
        assertThat(json.get("changed").getAsBoolean()).isTrue();
        assertThat(json.get("index").getAsLong()).isEqualTo(150);
        assertThat(json.get("installed").getAsBoolean()).isFalse();
        assertThat(asked).containsExactly("n3", "n3");
    }

    @ParameterizedTest
    @CsvSource({
        "overtaken, 'from the log, without installing a snapshot'",
        "installed, has installed the snapshot"
    })
    void saysHowTheMemberCaughtUp(String result, String told) {
        n3Reports(() -> ended(result));
        cluster.on(OpCase.SNAPSHOT_SEND, (node, request, body) -> {
            cluster.lag(cluster.node(3), 10);

            return send(node, request, false);
        });

        assertThat(cluster.cli().run("snapshot", "install", "n3").out()).contains(told);
    }

    @Test
    void explainsTheSizeThatTheProgressHasShown() {
        SnapshotTransfer.Builder withHistory = SnapshotTransfer.newBuilder().setTotalBytes(1900);
        reporting(status -> status.getNode().equals("n3")
                ? status.setTransfer(withHistory)
                        .setTransferReport(ended("installed").setIndex(150))
                : status);
        cluster.lag(cluster.node(3), 10);

        assertThat(cluster.cli().run("snapshot", "install", "n3").out())
                .contains("plus 900 B of history");
    }

    @Test
    void claimsNothingThatTheMemberDoesNotReport() {
        cluster.lag(cluster.node(3), 10);
        Result result = cluster.cli().run("snapshot", "install", "n3", "-o", "json");
        assertThat(result.json().get("installed").isJsonNull()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 5"})
    void leadersOwnSnapshotCountsUnlessItDelaysNoPeer(boolean delaysNoPeer, int exit) {
        AtomicLong written = new AtomicLong();
        reporting(status -> {
            if (!status.getNode().equals("n1")) {
                return status;
            }
            if (written.incrementAndGet() == 12) {
                cluster.lag(cluster.node(3), 10);
            }
            return status.setSnapshotWorkDelaysNoPeer(delaysNoPeer)
                    .setSnapshotWork(SnapshotTransfer.newBuilder()
                            .setKind("writing")
                            .setDoneBytes(written.get()));
        });
        Result result = cluster.cli().run("snapshot", "install", "n3", "--stall-timeout", "500ms");
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "0, 5"})
    void waitsForTheLoadUnlessThatStops(long bytesPerPoll, int exit) {
        AtomicLong loaded = new AtomicLong();
        cluster.lag(cluster.node(3), 10);
        n3Reports(() ->
                loaded.addAndGet(bytesPerPoll) < 12 ? loading(loaded.get()) : ended("installed"));
        Result result = cluster.cli().run("snapshot", "install", "n3", "--stall-timeout", "500ms");
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains("n3 is loading a snapshot");
    }

    @Test
    void transferThatKeepsStartingOverIsNoProgress() {
        AtomicInteger restarts = new AtomicInteger();
        cluster.lag(cluster.node(3), 10);
        n3Reports(() -> restarts.incrementAndGet() < 60
                ? loading(1).setRestarts(restarts.get())
                : ended("installed"));

        Result result = cluster.cli().run("snapshot", "install", "n3", "--stall-timeout", "500ms");

        assertThat(result.exit()).as(result.err()).isEqualTo(5);
    }

    @Test
    void forcesNothingBeforeItHasSeenTheLeader() {
        reporting(Status.Builder::clearLeader);

        Result result =
                cluster.cli().run("snapshot", "install", "n3", "--force", "--timeout", "1s");

        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.err()).contains("no leader answers");
        assertThat(asked).isEmpty();
    }

    @Test
    void asksBeforeCopyingTheStateOfALeaderThatIsOutvoted() {
        reporting(status ->
                status.setDigestIndex(9).setStateDigest(status.getNode().equals("n1") ? 1 : 2));

        Result result = cluster.cli().run("snapshot", "install", "n3", "--force");

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("differs from the data on n2");
        assertThat(asked).isEmpty();
    }

    @Test
    void checksALeaderThatHasJustStarted() {
        reporting(status ->
                status.setDigestIndex(0).setAppliedDigest(status.getNode().equals("n1") ? 1 : 2));

        assertThat(cluster.cli().run("snapshot", "install", "n3", "--force").err())
                .contains("differs from the data on n2");
        assertThat(asked).isEmpty();
    }

    @Test
    void asksIfThereIsNoThirdMember() {
        reporting(status ->
                status.removeVoters(1).setStateDigest(status.getNode().equals("n1") ? 1 : 2));
        cluster.node(2).close();

        assertThat(cluster.cli().run("snapshot", "install", "n3", "--force").err())
                .contains("cannot be checked against a third member");
        assertThat(asked).isEmpty();
    }

    @Test
    void asksIfTheOnlyMemberThatCouldSettleItIsDown() {
        reporting(status ->
                status.setDigestIndex(9).setStateDigest(status.getNode().equals("n1") ? 1 : 2));
        cluster.node(2).close();

        assertThat(cluster.cli().run("snapshot", "install", "n3", "--force").err())
                .contains("differs from the data on n3 and cannot be checked against n2");
        assertThat(asked).isEmpty();
    }

    @Test
    void comparesDigestsAcrossPolls() {
        AtomicLong polls = new AtomicLong();
        reporting(status -> status.setDigestIndex(
                        status.getNode().equals("n2") ? polls.incrementAndGet() : 5)
                .setStateDigest(status.getNode().equals("n1") ? 1 : 2));

        assertThat(cluster.cli().run("snapshot", "install", "n3", "--force").err())
                .contains("differs from the data on n2");
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0, n1 n2", "2, 2, n1"})
    void checksTheNextLeaderToo(long nextDigest, int exit, String leaders) {
        reporting(status -> status.setDigestIndex(9 + asked.size())
                .setStateDigest(
                        status.getNode().equals("n2") && !asked.isEmpty() ? nextDigest : 1));
        cluster.on(OpCase.SNAPSHOT_SEND, (node, request, body) -> {
            asked.add(node.id());
            cluster.leader("n2");
            return node.id().equals("n1")
                    ? Answer.failed(ErrorCode.NOT_LEADER, "n2 leads")
                    : Answer.of(Response.newBuilder()
                            .setSnapshotSent(SnapshotSent.newBuilder()
                                    .setBarrier(150)
                                    .setSnapshot(SNAPSHOT)));
        });

        Result result = cluster.cli().run("snapshot", "install", "n3", "--force");

        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(asked.stream().distinct()).containsExactly(leaders.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({"take, save", "install, restore"})
    void fileNameLeadsToTheVerbForBackups(String verb, String other) {
        for (String file : List.of("backup.snap", "backups/monday")) {
            assertThat(cluster.cli().run("snapshot", verb, file).err())
                    .contains("raftctl snapshot " + other + " " + file);
        }
    }

    @Test
    void upToDateMemberIsUnchanged() {
        cluster.on(OpCase.SNAPSHOT_SEND, (node, request, body) -> send(node, request, true));
        Result result = cluster.cli().run("snapshot", "install", "n3");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("unchanged\n");
        assertThat(asked).containsExactly("n3");
    }

    @Test
    void timesOutWhenMemberStalls() {
        Result result = cluster.cli()
                .run("snapshot", "install", "n3", "--stall-timeout", "600ms", "--timeout", "20s");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.err()).contains("no progress for 600 ms: n3 has not reached index 150");
    }

    @Test
    void reportsRefusalByLeader() {
        reporting(status -> status.setSnapshotIndex(150));
        cluster.on(
                OpCase.SNAPSHOT_SEND,
                (node, request, body) -> node.id().equals("n1")
                        ? Answer.failed(ErrorCode.FAILED, "n3 does not answer")
                        : Answer.failed(ErrorCode.NOT_LEADER, "n1 leads"));
        Result result = cluster.cli().run("snapshot", "install", "n3");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("n3 does not answer");
        assertThat(cluster.cli().run("snapshot", "install", "n9").exit()).isEqualTo(7);
    }

    @Test
    void failsWithTheErrorOfAMemberThatCannotStoreTheSnapshot() {
        reporting(status -> status.setSnapshotObstacle("cannot receive it: Permission denied"));
        Result result = cluster.cli().run("snapshot", "install", "n3");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err())
                .contains("n3 cannot receive it: Permission denied")
                .doesNotContain("timeout");
    }

    @ParameterizedTest
    @CsvSource({"snapshot install n2 --force --dry-run", "snapshot install n2 --dry-run"})
    void dryRunNamesTheSenderAndAsksNothingOfIt(String line) {
        reporting(status -> status.setSnapshotIndex(150));
        assertThat(cluster.cli().run(line.split(" ")).out()).startsWith("n1 ");
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"n3, 121, true", "n3, 120, false", "n1, 220, false"})
    void dryRunWouldChangeOnlyAMemberThatLacksEntries(String node, long snapshot, boolean changes) {
        reporting(status -> status.setSnapshotIndex(snapshot));
        Result plan = cluster.cli().run("snapshot", "install", node, "--dry-run", "-o", "json");
        assertThat(plan.json().get("wouldChange").getAsBoolean()).isEqualTo(changes);
    }

    @ParameterizedTest
    @CsvSource({"n3, a.snap", "a.snap, n3"})
    void fileBesideTheMemberLeadsToRestore(String first, String second) {
        Result result = cluster.cli().run("snapshot", "install", first, second);
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).endsWith(": raftctl snapshot restore a.snap\n");
    }
}
