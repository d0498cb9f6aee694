package io.raftctl.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.ChangeCase;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code raftctl member add} against a fake cluster of three voters, with n4 joining. */
class MemberAddCommandTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeNode n4 = cluster.start("n4");

    @AfterEach
    void close() {
        cluster.close();
        assertThat(Thread.interrupted()).isFalse();
    }

    private Result add(String... more) {
        return cluster.cli().run(words(n4.address(), more));
    }

    private static String[] words(String address, String... more) {
        String[] words = new String[4 + more.length];
        System.arraycopy(new String[] {"member", "add", "n4", address}, 0, words, 0, 4);
        System.arraycopy(more, 0, words, 4, more.length);
        return words;
    }

    /** Changes the status that n4 reports. */
    private void n4Answers(UnaryOperator<io.raftd.protocol.wire.Status.Builder> status) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node == n4 ? status.apply(node.status()) : node.status())));
    }

    private void refused(Result result, int exit, String... words) {
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains(words);
        assertThat(result.out()).isEmpty();
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void takesTheFormOfBootstrap() {
        String node = "n4=" + n4.address();
        refused(cluster.cli().run("member", "add", node, "h:1"), 2, "two addresses");
        refused(cluster.cli().run("member", "add", node, "n5=h:1"), 2, "several nodes");
        refused(cluster.cli().run("member", "add", node + ",n5=h:1"), 2, "several nodes");
        refused(cluster.cli().run("member", "add", "n4=h"), 2, "has no port");
        assertThat(cluster.cli().run("member", "add", node).out()).startsWith("n4 is a voter now");
    }

    @Test
    void addsLearnerThenPromotesIt() {
        Result result = add();
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo("n4 is a voter now; 4 of 4 voters up, can lose 1\n");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(ChangeCase.ADD_LEARNER, ChangeCase.PROMOTE);
        assertThat(cluster.changes().get(0).getAddLearner().getMember().getDisk())
                .isEqualTo(n4.disk());
        assertThat(cluster.members(true)).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void existingVoterIsUnchanged() {
        add();
        Result again = add();
        assertThat(again.exit()).isZero();
        assertThat(again.out()).isEqualTo("unchanged\n");
        assertThat(cluster.changes()).hasSize(2);
        JsonObject json = add("-o", "json").json();
        assertThat(json.get("changed").getAsBoolean()).isFalse();
        assertThat(json.get("configIndex").getAsLong()).isEqualTo(21);
    }

    @Test
    void jsonHasEveryKeyInOrder() {
        JsonObject json = add("-o", "json").json();
        assertThat(json.keySet())
                .containsExactly(
                        "schema",
                        "changed",
                        "dryRun",
                        "wouldChange",
                        "configIndex",
                        "before",
                        "after",
                        "voters",
                        "learners",
                        "checks",
                        "warnings",
                        "steps",
                        "unchecked");
        assertThat(json.get("before"))
                .hasToString(
                        "{\"voters\":3,\"needed\":2,\"reachable\":3,\"canLose\":1,\"zones\":null}");
        assertThat(json.get("after"))
                .hasToString(
                        "{\"voters\":4,\"needed\":3,\"reachable\":4,\"canLose\":1,\"zones\":null}");
        assertThat(json.getAsJsonArray("voters").get(3).getAsJsonObject().keySet())
                .containsExactly("id", "address", "diskId");
    }

    @Test
    void learnerFlagSkipsPromotion() {
        Result result = add("--learner");
        assertThat(result.out()).startsWith("n4 is a learner now;");
        assertThat(cluster.members(false)).containsExactly("n4");
        assertThat(add("--learner").out()).isEqualTo("unchanged\n");
        assertThat(add("--no-wait").out()).isEqualTo("unchanged\n");
        assertThat(cluster.changes())
                .as("each tells the autopilot not to promote n4")
                .hasSize(3)
                .allMatch(ChangeMembers::hasAddLearner);
        assertThat(cluster.cli().run("member", "list").out().lines())
                .last()
                .asString()
                .matches("n4 +127.0.0.1:\\d+ +learner +no +yes +120 +0");
        assertThat(add().out()).contains("n4 is a voter now");
    }

    @Test
    void noWaitFlagSkipsCatchUp() {
        cluster.lag(n4, 100_000);
        assertThat(add("--no-wait").exit()).isZero();
        assertThat(cluster.members(false)).containsExactly("n4");
    }

    @Test
    void waitsUntilLearnerCatchesUp() {
        AtomicLong lag = new AtomicLong(3000);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            if (node.id().equals("n1")) {
                cluster.lag(n4, lag.addAndGet(-500));
            }
            return Answer.of(Response.newBuilder().setStatus(node.status()));
        });
        Result result = cluster.cli().with("RAFTCTL_TIMEOUT", "20s").run(words(n4.address()));
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(lag).hasValueLessThanOrEqualTo(500);
        assertThat(result.err()).startsWith("n4 is catching up: ").contains(" entries left\n");
    }

    @Test
    void estimatesRemainingBytesFromSealedSegments() {
        cluster.lag(n4, 100_000);
        LogStatsResult.Builder stats = LogStatsResult.newBuilder();
        stats.addSegmentsBuilder()
                .setFirstIndex(1)
                .setLastIndex(10)
                .setBytes(10_240)
                .setSealed(true);
        stats.addSegmentsBuilder().setFirstIndex(11).setLastIndex(12).setBytes(1 << 30);
        cluster.on(
                OpCase.LOG_STATS,
                (node, request, body) -> Answer.of(Response.newBuilder().setLogStats(stats)));
        assertThat(add("--stall-timeout", "300ms").err())
                .contains("n4 is catching up: 100000 entries left, about 98 MiB");
    }

    @Test
    void snapshotTransferCountsAsProgress() {
        AtomicLong done = new AtomicLong();
        cluster.lag(n4, 100_000);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            io.raftd.protocol.wire.Status.Builder status = node.status();
            if (node.id().equals("n1") && done.get() < 4096) {
                status.getPeersBuilderList().stream()
                        .filter(peer -> peer.getNode().equals("n4"))
                        .forEach(peer -> peer.getTransferBuilder()
                                .setKind("snapshot")
                                .setDoneBytes(done.addAndGet(512))
                                .setTotalBytes(4096));
            } else if (done.get() >= 4096) {
                cluster.lag(n4, 0);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        Result result = add("--stall-timeout", "1s", "--timeout", "20s");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).startsWith("n4 is receiving a snapshot: 512 B of 4 KiB");
    }

    @Test
    void transferThatAlwaysStartsOverIsNoProgress() {
        AtomicLong polls = new AtomicLong();
        cluster.lag(n4, 100_000);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            io.raftd.protocol.wire.Status.Builder status = node.status();
            status.getPeersBuilderList().stream()
                    .filter(peer -> node.id().equals("n1") && peer.getNode().equals("n4"))
                    .forEach(peer -> peer.getTransferBuilder()
                            .setKind("snapshot")
                            .setDoneBytes(polls.incrementAndGet() % 3)
                            .setTotalBytes(4096));
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        assertThat(add("--stall-timeout", "1s", "--timeout", "60s").err())
                .contains("n4 made no progress for 1 s");
    }

    @Test
    void stallNamesTheDiskThatIsTooSmall() {
        cluster.lag(n4, 100_000);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            io.raftd.protocol.wire.Status.Builder status = node.status();
            if (node.id().equals("n4")) {
                status.setDiskFreeBytes(20 << 20);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        assertThat(add("--stall-timeout", "1s").err())
                .contains("n4 made no progress for 1 s", "n4 has 20 MiB of disk space left");
    }

    @Test
    void showsProgressBarOnTerminalButNotWhenQuiet() {
        cluster.lag(n4, 100_000);
        Cli cli = cluster.cli().with("RAFTCTL_STDERR_TTY", "1");
        Result bar = cli.run(words(n4.address(), "--stall-timeout", "300ms"));
        assertThat(bar.err()).startsWith("\r[....................]   0%  n4 is catching up: ");
        Result quiet = cluster.cli().run(words(n4.address(), "--stall-timeout", "300ms", "-q"));
        assertThat(quiet.err()).startsWith("raftctl: ");
        Result json =
                cluster.cli().run(words(n4.address(), "--stall-timeout", "300ms", "-o", "json"));
        assertThat(json.error().get("error").getAsString()).isEqualTo("PARTLY_DONE");
    }

    @Test
    void stalledJoinIsPartlyDoneAndResumable() {
        cluster.lag(n4, 100_000);
        Result stalled = add("--stall-timeout", "300ms");
        assertThat(stalled.exit()).isEqualTo(11);
        assertThat(stalled.out()).isEmpty();
        assertThat(stalled.err())
                .contains(
                        "raftctl: n4 is a learner, not a voter yet",
                        "n4 made no progress for 300 ms",
                        "next: raftctl doctor",
                        "run this command again");
        assertThat(cluster.members(false)).containsExactly("n4");
        cluster.lag(n4, 0);
        Result resumed = add();
        assertThat(resumed.exit()).isZero();
        assertThat(resumed.out()).contains("n4 is a voter now", "4 of 4");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(ChangeCase.ADD_LEARNER, ChangeCase.PROMOTE);
    }

    @Test
    void timeoutLimitsTotalWait() {
        AtomicLong lag = new AtomicLong(1_000_000);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            cluster.lag(n4, lag.decrementAndGet());
            return Answer.of(Response.newBuilder().setStatus(node.status()));
        });
        Result result = add("--timeout", "1s");
        assertThat(result.exit()).isEqualTo(11);
        assertThat(result.err()).contains("n4 did not catch up before the timeout");
    }

    @Test
    void failedPromotionIsPartlyDoneAndResumable() {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) -> request.getChangeMembers().hasPromote()
                        ? Answer.failed(ErrorCode.REFUSED, "it would leave 2 of 4 voters")
                        : cluster.change(node, request, body));
        Result result = add("-o", "json");
        assertThat(result.exit()).isEqualTo(11);
        assertThat(result.error().get("message").getAsString())
                .contains("n4 is a learner, not a voter yet");
        assertThat(result.error().get("details").toString()).contains("it would leave 2 of 4");
        assertThat(result.error().get("next").getAsString()).isEqualTo("run this command again");
        cluster.on(OpCase.CHANGE_MEMBERS, cluster::change);
        assertThat(add().exit()).isZero();
        assertThat(cluster.members(true)).contains("n4");
    }

    @Test
    void waitsAgainIfLearnerFallsBehind() {
        AtomicInteger refusals = new AtomicInteger(2);
        AtomicInteger answers = new AtomicInteger();
        cluster.on(OpCase.CHANGE_MEMBERS, (node, request, body) -> {
            if (request.getChangeMembers().hasPromote() && refusals.getAndDecrement() > 0) {
                cluster.lag(n4, 2000);
                answers.set(0);
                return Answer.failed(ErrorCode.REFUSED, "n4 is 2000 entries behind");
            }
            return cluster.change(node, request, body);
        });
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            if (answers.incrementAndGet() > 10) {
                cluster.lag(n4, 0);
            }
            return Answer.of(Response.newBuilder().setStatus(node.status()));
        });
        assertThat(add("--timeout", "20s").exit()).isZero();
        assertThat(refusals).hasNegativeValue();
    }

    @Test
    void interruptAfterAddingLearnerIsPartlyDone() {
        Thread verb = Thread.currentThread();
        AtomicBoolean due = new AtomicBoolean(true);
        cluster.lag(n4, 100_000);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            if (!cluster.changes().isEmpty() && due.getAndSet(false)) {
                verb.interrupt();
            }
            return Answer.of(Response.newBuilder().setStatus(node.status()));
        });
        Result result = add();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.exit()).isEqualTo(11);
        assertThat(result.err())
                .contains(
                        "n4 is a learner, not a voter yet\n  interrupted",
                        "next: run this command again");
    }

    @Test
    void unknownOutcomeExitsWith10() {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) ->
                        Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "leadership was lost"));
        assertThat(add("--timeout", "500ms").exit()).isEqualTo(10);
    }

    @Test
    void dryRunPrintsPlanOrRefusal() {
        Result result = add("--dry-run");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("""
                Now    3 of 3 voters up, can lose 1
                After  4 of 4 voters up, can lose 1
                n4 is added as a learner, at %s
                n4 is promoted to voter
                """.formatted(n4.address()));
        assertThat(add("--dry-run", "--learner").out()).contains("as a learner", "After  3 of 3");
        assertThat(cluster.changes()).isEmpty();
        JsonObject json = add("--dry-run", "-o", "json").json();
        assertThat(json.get("changed").getAsBoolean()).isFalse();
        assertThat(json.get("dryRun").getAsBoolean()).isTrue();
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) -> Answer.failed(ErrorCode.REFUSED, "no space"));
        refused(add("--dry-run"), 6, "no space");
    }

    @Test
    void ifConfigAppliesOnlyToFirstChange() {
        refused(add("--if-config", "2", "--dry-run"), 6, "has index 1, not 2");
        assertThat(add("--if-config", "2").exit()).isEqualTo(6);
        assertThat(add("--if-config", "1", "--force").exit()).isZero();
        assertThat(cluster.changes().get(1).getIfConfig()).isEqualTo(1);
        assertThat(cluster.changes().get(2).hasIfConfig()).isFalse();
        assertThat(cluster.changes()).extracting(ChangeMembers::getForce).contains(true);
    }

    @Test
    void failsIfJoiningNodeIsUnreachable() {
        n4.close();
        Result result = add("--timeout", "300ms");
        refused(result, 3, "n4 does not answer at " + n4.address(), "connection refused");
    }

    @Test
    void refusesNodeWithDifferentId() {
        FakeNode n5 = cluster.start("n5");
        refused(
                cluster.cli().run(words(n5.address())),
                6,
                "the node at " + n5.address() + " is n5, not n4");
        Result json = cluster.cli().run(words(n5.address(), "-o", "json"));
        assertThat(json.error().get("error").getAsString()).isEqualTo("MISMATCH");
    }

    @Test
    void refusesNodeOfAnotherCluster() {
        try (FakeCluster other = new FakeCluster()) {
            n4Answers(status -> status.setState("member")
                    .setCluster(ByteString.copyFromUtf8("another cluster!")));
            assertThat(other.members(true)).hasSize(3);
            refused(
                    add(),
                    6,
                    "n4 at " + n4.address() + " belongs to another cluster: 616e6f74-6865-7220",
                    "with an empty data directory");
        }
    }

    @Test
    void refusesRemovedReplicaUntilWiped() {
        add("--no-wait");
        cluster.cli().run("member", "remove", "n4", "--yes");
        Result result = add();
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("n4/6469736b was removed", "empty its data directory");
        FakeNode fresh = cluster.wipe(n4);
        assertThat(cluster.cli().run(words(fresh.address())).exit()).isZero();
    }

    @Test
    void refusesNodeThatReportsItWasRemoved() {
        n4Answers(status -> status.setState("removed"));
        refused(add(), 6, "was removed from the cluster");
    }

    @Test
    void refusesBootstrappingNode() {
        n4Answers(status -> status.setState("forming").setHint("waits to hear from n5"));
        refused(add(), 6, "forming a cluster of its own\n  waits to hear from n5", "--join");
    }

    @Test
    void refusesExistingIdWithDifferentAddressOrRole() {
        refused(
                cluster.cli().run("member", "add", "n2", n4.address()),
                6,
                "n2 is already a member at " + cluster.node(2).address() + ", not at "
                        + n4.address(),
                "raftctl member update n2 " + n4.address());
        Result same = cluster.cli().run("member", "add", "n2", cluster.node(2).address());
        assertThat(same.out()).isEqualTo("unchanged\n");
        refused(
                cluster.cli().run("member", "add", "n2", cluster.node(2).address(), "--learner"),
                6,
                "n2 is already a voter",
                "raftctl member demote n2");
    }

    @Test
    void refusesAddressOfStoppedMember() {
        String address = cluster.node(3).address();
        cluster.node(3).close();
        refused(cluster.cli().run(words(address)), 6, "is already used by n3");
    }

    @Test
    void refusesConflictEvenWithoutLeader() {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) -> Answer.failed(ErrorCode.NO_LEADER, "no leader"));
        Result result = cluster.cli().run(words(cluster.node(2).address(), "--timeout", "1s"));
        refused(result, 6, "conflicts with the current members");
    }

    @Test
    void refusesAddressOfAnotherMember() {
        refused(
                cluster.cli().run(words(cluster.node(2).address())),
                6,
                cluster.node(2).address() + " is already used by n2");
    }

    @Test
    void unreachableMemberIsUnchangedWithWarning() {
        String address = cluster.node(3).address();
        cluster.node(3).close();
        Result result = cluster.cli().run("member", "add", "n3", address);
        assertThat(result.out()).isEqualTo("unchanged\n");
        assertThat(result.err()).contains("n3 is a member, but does not answer: ");
    }

    @Test
    void refusesLearnerThatLostItsDisk() {
        add("--learner");
        FakeNode wiped = cluster.wipe(n4);
        Result result = cluster.cli().run(words(wiped.address()));
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("with a different disk", "raftctl member remove n4");
    }

    @Test
    void refusesNodeThatIsBeingReplaced() {
        FakeNode wiped = cluster.wipe(cluster.node(3));
        cluster.lag(wiped, 100_000);
        cluster.cli().run("member", "replace", "n3", "n3", "-y", "--stall-timeout", "200ms");
        Result result = cluster.cli().run("member", "add", "n3", wiped.address());
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err())
                .contains(
                        "n3/6e657720 is waiting to replace the voter",
                        "raftctl member replace n3 n3");
    }

    @ParameterizedTest
    @CsvSource({
        "-n,127.0.0.1:7004,is not a valid node id",
        "n/4,127.0.0.1:7004,is not a valid node id",
        "n4,here,has no port",
        "n4,here:0,port outside the range 1 to 65535"
    })
    void invalidIdOrAddressIsUsageError(String id, String address, String message) {
        Result result = cluster.cli().run("member", "add", "--", id, address);
        refused(result, 2, message);
    }

    @Test
    void missingArgumentOrInvalidOptionIsUsageError() {
        assertThat(cluster.cli().run("member", "add", "n9").exit()).isEqualTo(2);
        assertThat(add("--if-config", "x").exit()).isEqualTo(2);
        assertThat(add("--if-config=-1").exit()).isEqualTo(2);
        assertThat(add("--stall-timeout", "soon").exit()).isEqualTo(2);
    }

    @Test
    void failsIfClusterIsUnformedOrUnreachable() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status().clearCluster().setState("forming"))));
        refused(add(), 4, "belongs to a cluster yet");
        String endpoints = cluster.endpoints();
        cluster.close();
        Result nobody = new Cli().run(words("127.0.0.1:1", "-e", endpoints, "--timeout", "300ms"));
        refused(nobody, 3, "no node answers");
    }

    private void waiting(Joiner.Builder... joiners) {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status();
            List.of(joiners).forEach(status::addJoiners);
            return Answer.of(Response.newBuilder().setStatus(status));
        });
    }

    private static Joiner.Builder asN4(FakeNode node) {
        return Joiner.newBuilder().setNode("n4").setDisk(node.disk()).setAddress(node.address());
    }

    @ParameterizedTest
    @CsvSource({"member add n4", "member replace n3 n4 --yes"})
    void findsTheAddressOfTheOnlyWaitingNode(String line) {
        String[] words = line.split(" ");
        Cli cli = cluster.cli().with("RAFTCTL_ENDPOINTS", cluster.node(1).address());
        refused(cli.run(words), 2, "you must specify its address");
        FakeNode twin = cluster.start("n5");
        waiting(asN4(n4), asN4(twin));
        refused(cli.run(words), 2, "several nodes", n4.address(), twin.address());
        waiting(asN4(n4));
        assertThat(cli.run(words).err()).contains("is waiting to join at " + n4.address());
        assertThat(cluster.members(true)).contains("n4");
        assertThat(cluster.cli().run("member", "add", "n4").out()).isEqualTo("unchanged\n");
    }
}
