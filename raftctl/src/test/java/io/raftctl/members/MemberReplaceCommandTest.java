package io.raftctl.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.ChangeCase;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code member replace} against a fake cluster. The command swaps a voter for another node.
 */
class MemberReplaceCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result replace(String... words) {
        String[] all = new String[words.length + 3];
        System.arraycopy(new String[] {"member", "replace"}, 0, all, 0, 2);
        System.arraycopy(words, 0, all, 2, words.length);
        all[all.length - 1] = "--yes";
        return cluster.cli().run(all);
    }

    private void refused(Result result, int exit, String... words) {
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains(words);
        assertThat(result.out()).isEmpty();
    }

    @Test
    void replacesVoterWithNewNode() {
        FakeNode n4 = cluster.start("n4");
        Result result = replace("n3", "n4", n4.address());
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo("n4 has replaced n3; 3 of 3 voters up, can lose 1\n");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(ChangeCase.ADD_LEARNER, ChangeCase.REPLACE);
        assertThat(cluster.members(true)).containsExactly("n1", "n2", "n4");
        assertThat(replace("n3", "n4").out()).isEqualTo("unchanged\n");
        assertThat(replace("n3", "n4", n4.address()).out()).isEqualTo("unchanged\n");
    }

    @Test
    void takesTheFormOfBootstrap() {
        Result result = replace("n3", "n4=" + cluster.start("n4").address());
        assertThat(result.out()).as(result.err()).startsWith("n4 has replaced n3;");
    }

    @Test
    void suggestsNewEndpointsAfterReplacingLastKnownOne() {
        FakeNode n4 = cluster.start("n4");
        Result result = cluster.cli()
                .with("RAFTCTL_ENDPOINTS", cluster.node(3).address())
                .run("member", "replace", "n3", "n4", n4.address(), "--yes");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err())
                .endsWith("None of your endpoints points to a current member\n"
                        + "  next: export RAFTCTL_ENDPOINTS="
                        + cluster.node(1).address() + "," + cluster.node(2).address() + ","
                        + n4.address() + "\n");
    }

    @Test
    void existingLearnerNeedsNoAddress() {
        FakeNode n4 = cluster.start("n4");
        cluster.cli().run("member", "add", "n4", n4.address(), "--learner");
        assertThat(replace("n3", "n4").out()).startsWith("n4 has replaced n3;");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(ChangeCase.ADD_LEARNER, ChangeCase.REPLACE);
    }

    @Test
    void nodeThatLostItsDiskReplacesItself() {
        FakeNode wiped = cluster.wipe(cluster.node(3));
        Result result = replace("n3", "n3");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).startsWith("n3 is a voter again, on its new disk;");
        ChangeMembers first = cluster.changes().get(0);
        assertThat(first.getAddLearner().getInPlace()).isTrue();
        assertThat(first.getAddLearner().getMember().getAddress()).isEqualTo(wiped.address());
        assertThat(cluster.changes().get(1).getReplace().getNew().getDisk())
                .isEqualTo(wiped.disk());
        assertThat(cluster.members(true)).containsExactly("n1", "n2", "n3");
        assertThat(replace("n3", "n3").out()).isEqualTo("unchanged\n");
        assertThat(replace("n3", "n3", wiped.address()).out()).isEqualTo("unchanged\n");
    }

    @Test
    void nodeWithSameDiskIsUnchanged() {
        assertThat(replace("n3", "n3").out()).isEqualTo("unchanged\n");
        assertThat(cluster.changes()).isEmpty();
    }

    /** The node still has its disk, so only its address needs to change. */
    @Test
    void suggestsUpdateForMovedNode() {
        String address = "localhost:" + cluster.node(3).address().split(":", 2)[1];
        Result result = replace("n3", "n3", address);
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("raftctl member update n3").contains(address);
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void stalledJoinIsPartlyDoneAndResumable() {
        FakeNode wiped = cluster.wipe(cluster.node(3));
        cluster.lag(wiped, 100_000);
        refused(
                replace("n3", "n3", "--stall-timeout", "300ms"),
                11,
                "n3 is a learner, not a voter yet",
                "n3 made no progress",
                "run this command again");
        assertThat(cluster.members(true)).containsExactly("n1", "n2", "n3");
        assertThat(cluster.members(false)).containsExactly("n3");
        cluster.lag(wiped, 0);
        assertThat(replace("n3", "n3").out()).startsWith("n3 is a voter again, on its new disk;");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(ChangeCase.ADD_LEARNER, ChangeCase.REPLACE);
        assertThat(cluster.members(false)).isEmpty();
    }

    @Test
    void diskIdSelectsBetweenMembersWithSameId() {
        FakeNode wiped = cluster.wipe(cluster.node(3));
        cluster.lag(wiped, 100_000);
        replace("n3", "n3", "--stall-timeout", "200ms");
        Result both = cluster.cli().run("member", "list", "--no-headers");
        assertThat(both.out().lines().filter(line -> line.startsWith("n3"))).hasSize(2);
        refused(
                cluster.cli().run("member", "remove", "n3", "-y"),
                6,
                "n3 is ambiguous, because two members");
        assertThat(cluster.cli().run("member", "remove", "n3/6e657720", "-y").exit())
                .isZero();
        assertThat(cluster.members(false)).isEmpty();
    }

    @Test
    void confirmationNamesLeavingVoter() {
        FakeNode n4 = cluster.start("n4");
        String[] words = {"member", "replace", "n3", "n4", n4.address()};
        refused(cluster.cli().run(words), 2, "Replace n3 with n4?", "--yes");
        Result no = cluster.cli().with("RAFTCTL_STDIN_TTY", "1").stdin("\n").run(words);
        refused(
                no,
                1,
                "Replace n3 with n4? n3 can never rejoin with its old data. [y/N]",
                "nothing changed");
        assertThat(cluster.changes()).isEmpty();
        Result yes = cluster.cli().with("RAFTCTL_STDIN_TTY", "1").stdin("yes\n").run(words);
        assertThat(yes.exit()).isZero();
    }

    @Test
    void dryRunPrintsPlanAndChangesNothing() {
        FakeNode n4 = cluster.start("n4");
        Result newNode =
                cluster.cli().run("member", "replace", "n3", "n4", n4.address(), "--dry-run");
        assertThat(newNode.out())
                .startsWith("Now    3 of 3 voters up, can lose 1\nAfter")
                .contains("After  3 of 3 voters up");
        assertThat(cluster.changes()).isEmpty();
        cluster.cli().run("member", "add", "n4", n4.address(), "--learner");
        Result learner = cluster.cli().run("member", "replace", "n3", "n4", "--dry-run");
        assertThat(learner.out()).startsWith("Now    3 of 3 voters up, can lose 1\nAfter");
        assertThat(cluster.changes()).hasSize(1);
    }

    @Test
    void rejectsInvalidReplacements() {
        FakeNode n4 = cluster.start("n4");
        refused(replace("n9", "n4", n4.address()), 7, "no member 'n9'");
        refused(
                replace("n3", "n9"),
                2,
                "n9 is not a member yet",
                "raftctl member replace n3 n9 HOST:PORT");
        refused(replace("n3", "n5", n4.address()), 6, "is n4, not n5");
        refused(replace("n3", "n4", "nowhere"), 2, "has no port");
        refused(replace("n3", "n 4", n4.address()), 2, "is not a valid node id");
        refused(replace("n3"), 2, "NEW is missing");
        refused(
                replace("n3", "n4", "127.0.0.1:1", "--timeout", "300ms"),
                3,
                "n4 does not answer at 127.0.0.1:1");
        assertThat(cluster.members(false)).isEmpty();
        cluster.cli().run("member", "add", "n4", n4.address(), "--learner");
        refused(replace("n4", "n5", n4.address()), 6, "n4 is a learner");
        refused(
                replace("n3", "n4", "127.0.0.1:1"),
                6,
                "n4 is already a member at " + n4.address() + ", not at 127.0.0.1:1");
    }

    @Test
    void ifConfigAppliesOnlyToFirstChange() {
        FakeNode n4 = cluster.start("n4");
        refused(replace("n3", "n4", n4.address(), "--if-config", "9"), 6, "not 9");
        assertThat(replace("n3", "n4", n4.address(), "--if-config", "1").exit()).isZero();
    }

    @Test
    void refusesRemovedReplicaBeforeAskingForConfirmation() {
        FakeNode n4 = cluster.start("n4");
        cluster.cli().run("member", "add", "n4", n4.address(), "--no-wait");
        cluster.cli().run("member", "remove", "n4", "--yes");
        // n4 was removed before it learned the cluster id.
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node == n4 ? node.status().clearCluster() : node.status())));
        refused(
                cluster.cli().run("member", "replace", "n3", "n4", n4.address()),
                6,
                "n4/6469736b was removed");
    }

    @Test
    void voterIsNotConfirmedWhileANeighboursNodeAnswersUnderItsName() {
        Status.Builder foreign = cluster.node(3).status().setCluster(Uuids.bytes(new UUID(7, 7)));
        FakeNode namesake = cluster.wipe(cluster.node(3));
        foreign.setDisk(namesake.disk());
        cluster.on(
                Request.OpCase.STATUS,
                (node, request, body) -> FakeNode.Answer.of(Response.newBuilder()
                        .setStatus(node == namesake ? foreign : node.status())));
        refused(cluster.cli().run("member", "promote", "n3", "--yes"), 6, "n3");
        assertThat(cluster.changes()).isEmpty();
    }
}
