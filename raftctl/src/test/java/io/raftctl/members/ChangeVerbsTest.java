package io.raftctl.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code member promote}, {@code demote}, {@code remove} and {@code update} against a fake
 * cluster.
 */
class ChangeVerbsTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result member(String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "member";
        System.arraycopy(words, 0, all, 1, words.length);
        return cluster.cli().run(all);
    }

    private void refused(Result result, int exit, String... words) {
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains(words);
        assertThat(result.out()).isEmpty();
    }

    private FakeNode learner() {
        FakeNode n4 = cluster.start("n4");
        assertThat(member("add", "n4", n4.address(), "--no-wait").exit()).isZero();
        return n4;
    }

    @Test
    void promotesLearner() {
        FakeNode n4 = learner();
        Result result = member("promote", "n4");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("n4 is a voter now; 4 of 4 voters up, can lose 1\n");
        assertThat(member("promote", "n4").out()).isEqualTo("unchanged\n");
        assertThat(member("promote", n4.address()).out()).isEqualTo("unchanged\n");
    }

    @Test
    void refusesToPromoteLaggingLearner() {
        cluster.lag(learner(), 5000);
        refused(member("promote", "n4"), 6, "n4 has not caught up");
        assertThat(cluster.members(false)).containsExactly("n4");
    }

    @Test
    void demotesVoterAfterConfirmation() {
        Result result = member("demote", "n2", "-y");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).startsWith("n2 is a learner now;").contains("2 of 2 voters");
        assertThat(cluster.members(false)).containsExactly("n2");
        assertThat(member("demote", "n2").out())
                .as("demoting a learner needs no confirmation")
                .isEqualTo("unchanged\n");
    }

    @Test
    void removesMemberIdempotently() {
        Result result = member("remove", "n3", "--yes");
        assertThat(result.out()).startsWith("n3 is no longer a member;");
        assertThat(cluster.members(true)).containsExactly("n1", "n2");
        assertThat(member("remove", "n3").out()).isEqualTo("unchanged\n");
        assertThat(member("remove", "n3", "--yes").out()).isEqualTo("unchanged\n");
    }

    @Test
    void acceptsAddressOrDiskIdAsMemberName() {
        assertThat(member("remove", cluster.node(3).address(), "--yes").out())
                .startsWith("n3 is no longer a member;");
        assertThat(cluster.changes().get(0).getRemove().getDisk())
                .isEqualTo(cluster.node(3).disk());
        String disk = cluster.cli()
                .run("member", "list", "-o", "json")
                .json()
                .getAsJsonArray("members")
                .get(1)
                .getAsJsonObject()
                .get("diskId")
                .getAsString();
        assertThat(member("demote", "n2/" + disk.substring(0, 8), "--yes").out())
                .startsWith("n2 is a learner now;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote", "demote", "remove"})
    void rejectsUnknownOrInvalidMember(String verb) {
        refused(member(verb, "n9", "-y"), 7, "no member 'n9'");
        refused(member(verb, "127.0.0.1:1", "-y"), 7, "no member '127.0.0.1:1'");
        refused(member(verb, "n 9", "-y"), 2, "'n 9' is not a valid node id or address");
        refused(member(verb), 2, "ID is missing");
    }

    @Test
    void refusesToRemoveOrDemoteLastVoter() {
        member("remove", "n3", "-y");
        member("remove", "n2", "-y");
        refused(member("remove", "n1", "-y"), 6, "n1 is the last voter");
        refused(member("remove", "n1"), 6, "n1 is the last voter");
        refused(member("demote", "n1", "-y"), 6, "n1 is the last voter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "demote"})
    void requiresYesWithoutTerminal(String verb) {
        refused(
                member(verb, "n3"),
                2,
                "cannot ask for confirmation",
                verb.substring(1) + " n3?",
                "--yes");
        assertThat(member(verb, "n3", "-o", "json").error().get("exitCode").getAsInt())
                .isEqualTo(2);
        assertThat(cluster.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "demote"})
    void asksForConfirmationOnTerminal(String verb) {
        Result no =
                cluster.cli().with("RAFTCTL_STDIN_TTY", "1").stdin("n\n").run("member", verb, "n3");
        refused(
                no,
                1,
                "After  2 of 2 voters",
                verb.substring(1) + " n3? ",
                "[y/N]",
                "nothing changed");
        assertThat(cluster.changes()).isEmpty();
        Result yes =
                cluster.cli().with("RAFTCTL_STDIN_TTY", "1").stdin("y\n").run("member", verb, "n3");
        assertThat(yes.exit()).isZero();
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getIfConfig)
                .as("the change applies only to the configuration that the user confirmed")
                .containsExactly(1L);
    }

    @Test
    void ifConfigMustMatchCurrentConfiguration() {
        refused(
                member("remove", "n3", "-y", "--if-config", "7"),
                6,
                "the current configuration has index 1, not 7");
        assertThat(cluster.members(true)).hasSize(3);
        assertThat(member("remove", "n3", "-y", "--if-config", "1").exit()).isZero();
    }

    @Test
    void dryRunNeitherAsksNorChanges() {
        cluster.expectTimeouts();
        for (List<String> words : List.of(
                List.of("remove", "n3"),
                List.of("demote", "n3"),
                List.of("update", "n3", "127.0.0.1:1"))) {
            String[] all = words.toArray(new String[words.size() + 1]);
            all[words.size()] = "--dry-run";
            Result result = member(all);
            assertThat(result.exit()).as(result.err()).isZero();
            assertThat(result.out()).startsWith("Now    3 of 3 voters up, can lose 1\nAfter  ");
        }
        assertThat(cluster.changes()).isEmpty();
        refused(member("remove", "n9", "--dry-run"), 7, "no member 'n9'");
    }

    @Test
    void sendsForceFlagToLeader() {
        member("remove", "n3", "-y", "--force");
        assertThat(cluster.changes().get(0).getForce()).isTrue();
    }

    @Test
    void printsRefusalFromLeader() {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) ->
                        Answer.failed(ErrorCode.REFUSED, "1 of 2 voters reachable"));
        Result result = member("remove", "n3", "-y", "-o", "json");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.error().get("message").getAsString())
                .isEqualTo("1 of 2 voters reachable");
    }

    @Test
    void unknownOutcomeExitsWith10() {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) ->
                        Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "leadership was lost"));
        assertThat(member("promote", "n3", "--timeout", "300ms").exit()).isEqualTo(10);
    }

    @Test
    void retryOfAppliedChangeReportsUnchanged() {
        cluster.on(OpCase.CHANGE_MEMBERS, (node, request, body) -> {
            cluster.change(node, request, body);
            cluster.on(OpCase.CHANGE_MEMBERS, cluster::change);
            return Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "leadership was lost");
        });
        Result result = member("remove", "n3", "-y", "--if-config", "1");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo("unchanged\n");
    }

    @Test
    void updatesAddressOfUnreachableMember() {
        FakeNode moved = cluster.node(3);
        cluster.wipe(moved).close();
        String there = "127.0.0.1:1";
        Result result = member("update", "n3", there, "--timeout", "1s");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).startsWith("n3 is at 127.0.0.1:1 now;");
        assertThat(result.err()).contains("n3 does not answer at 127.0.0.1:1");
        assertThat(cluster.changes().get(0).getUpdate().getAnswers()).isFalse();
        assertThat(member("update", "n3=" + there, "--timeout", "1s").out())
                .isEqualTo("unchanged\n");
    }

    /** The fake cluster elects a leader as soon as a member learns the new address. */
    @Test
    void updateWithoutLeaderAnnouncesAddressesFirst() {
        List<String> announcements = new CopyOnWriteArrayList<>();
        cluster.leader("").on(OpCase.MEMBER_MOVED, (node, request, body) -> {
            MemberInfo member = request.getMemberMoved().getMember();
            announcements.add(node.id() + ": " + member.getNode() + " at " + member.getAddress());
            cluster.leader("n1");
            return Answer.of(Response.newBuilder());
        });
        String address = "localhost:" + cluster.node(3).address().split(":", 2)[1];
        Result result = member("update", "n3", address);
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(announcements).containsExactly("n1: n3 at " + address, "n2: n3 at " + address);
        assertThat(result.out()).startsWith("n3 is at " + address + " now;");
        assertThat(result.err()).contains("No leader: sending the new addresses to n1, n2 and n3");
        assertThat(cluster.changes()).hasSize(1);
    }

    @Test
    void updateRefusesACopyWhileTheOriginalRuns() {
        FakeNode copy = cluster.copy(cluster.node(3));
        refused(member("update", "n3", copy.address()), 6, "instance of n3 is a copy");
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void updateVerifiesNodeAtNewAddress() {
        String address = "localhost:" + cluster.node(2).address().split(":", 2)[1];
        assertThat(member("update", "n2", address).exit()).isZero();
        assertThat(cluster.changes().get(0).getUpdate().getAnswers()).isTrue();
        refused(
                member("update", "n3", cluster.node(1).address()),
                6,
                "the node at " + cluster.node(1).address() + " is n1, not n3");
        FakeNode wiped = cluster.wipe(cluster.node(3));
        String there = "localhost:" + wiped.address().split(":", 2)[1];
        refused(
                member("update", "n3", there),
                6,
                "n3 at " + there + " is running on a different disk");
        refused(member("update", "n9", "127.0.0.1:1"), 7, "no member 'n9'");
        refused(member("update", "n2", "nowhere"), 2, "'nowhere' has no port");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "list",
                "add",
                "promote",
                "demote",
                "remove",
                "replace",
                "update",
                "reconfigure",
                "can-stop"
            })
    void everyHelpEndsWithExamples(String verb) {
        Result help = member(verb, "--help");
        assertThat(help.exit()).isZero();
        assertThat(help.out()).contains("Examples:\n  raftctl member " + verb);
        assertThat(help.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void suggestsNewEndpointsAfterRemovingLastKnownOne() {
        Cli cli = cluster.cli().with("RAFTCTL_ENDPOINTS", cluster.node(3).address());
        Result dry = cli.run("member", "remove", "n3", "--yes", "--dry-run");
        assertThat(dry.err()).isEmpty();
        Result removed = cli.run("member", "remove", "n3", "--yes");
        assertThat(removed.exit()).isZero();
        assertThat(removed.err())
                .isEqualTo("None of your endpoints points to a current member\n"
                        + "  next: export RAFTCTL_ENDPOINTS=" + cluster.node(1).address() + ","
                        + cluster.node(2).address() + "\n");
        assertThat(member("remove", "n2", "--yes").err()).isEmpty();
    }

    @Test
    void endpointAdviceResolvesHostNames() {
        String n1 = cluster.node(1).address().replace("127.0.0.1", "localhost");
        String n2 = cluster.node(2).address().replace("127.0.0.1", "localhost");
        assertThat(member("remove", "n3", "-y", "-e", cluster.node(3).address() + "," + n1)
                        .err())
                .isEmpty();
        assertThat(member("remove", "n2", "-y", "-e", n2).err())
                .startsWith("None of your endpoints");
    }

    @Test
    void acceptsUrlAsMemberName() {
        assertThat(member("remove", "http://" + cluster.node(3).address(), "-y").exit())
                .isZero();
        assertThat(cluster.members(true)).containsExactly("n1", "n2");
    }

    @Test
    void announcedAddressCountsAsAChange() {
        cluster.leader("").on(OpCase.MEMBER_MOVED, (node, request, body) -> {
            cluster.leader("n1");
            return Answer.of(Response.newBuilder());
        });
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) -> Answer.failed(ErrorCode.REFUSED, "no; nothing changed"));
        String address = "localhost:" + cluster.node(3).address().split(":", 2)[1];
        refused(member("update", "n3", address), 6, "the earlier steps have taken effect");
    }
}
