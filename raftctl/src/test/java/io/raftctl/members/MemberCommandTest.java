package io.raftctl.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests {@code member list} and {@code member can-stop} against a fake cluster. */
class MemberCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void listPrintsOneRowPerMember() {
        cluster.node(3).close();
        Result result = cluster.cli().run("member", "list");
        assertThat(result.exit()).isZero();
        assertThat(result.out().lines().map(line -> line.replaceAll(" +", " ")))
                .startsWith("ID ADDRESS ROLE VOTER REACHABLE MATCH LAG")
                .endsWith("n3 " + cluster.node(3).address() + " - yes no 120 0");
    }

    @Test
    void listHasEveryKeyInOrder() {
        JsonObject list = cluster.cli().run("member", "list", "-o", "json").json();
        assertThat(list.keySet()).containsExactly("schema", "configIndex", "joint", "members");
        assertThat(list.getAsJsonArray("members")).hasSize(3);
        assertThat(list.getAsJsonArray("members").get(0).getAsJsonObject().keySet())
                .containsExactly(
                        "id",
                        "address",
                        "diskId",
                        "role",
                        "voter",
                        "learner",
                        "reachable",
                        "matchIndex",
                        "lagEntries",
                        "leaderPriority");
    }

    @Test
    void listFailsBeforeClusterHasFormed() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(Status.newBuilder()
                                .setNode(node.id())
                                .setAddress(node.address())
                                .setState("forming"))));
        Result result = cluster.cli().run("member", "list");
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.err()).contains("belongs to a cluster yet");
    }

    @Test
    void oneOfThreeVotersCanStop() {
        Result result = cluster.cli().run("member", "can-stop", "n2");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("yes: 2 of 3 voters stay up, 2 are needed\n");
        assertThat(cluster.cli()
                        .run("member", "can-stop", cluster.node(2).address(), "-o", "json")
                        .out())
                .isEqualTo("{\"schema\":1,\"id\":\"n2\",\"canStop\":true,\"voters\":3,"
                        + "\"needed\":2,\"left\":2}\n");
    }

    @Test
    void secondOfThreeVotersCannotStop() {
        cluster.node(3).close();
        Result result = cluster.cli().run("member", "can-stop", "n2");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err())
                .contains(
                        "do not stop n2: 1 of 3 voters would stay up, 2 are needed",
                        "n3 is unreachable: ",
                        "next: start raftd on n3");
        assertThat(cluster.cli().run("member", "can-stop", "n3").exit()).isZero();
    }

    @Test
    void learnerCannotStopIfItIsAboutToBeNeeded() {
        FakeNode n4 = cluster.start("n4");
        assertThat(cluster.cli()
                        .run("member", "add", "n4", n4.address(), "--learner")
                        .exit())
                .isZero();
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status().setAutopilot(true).setStaging(node == n4))));
        assertThat(cluster.cli().run("member", "can-stop", "n4").exit()).isZero();
        cluster.node(3).close();
        assertThat(cluster.cli().run("member", "can-stop", "n4").err())
                .contains("do not stop n4: the autopilot is about to make it a voter");
    }

    @Test
    void noVoterCanStopWithoutLeader() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) ->
                        Answer.of(Response.newBuilder().setStatus(node.status().clearLeader())));
        assertThat(cluster.cli().run("member", "can-stop", "n2").exit()).isEqualTo(6);
    }

    @Test
    void canStopRejectsUnknownMemberAndBadArguments() {
        assertThat(cluster.cli().run("member", "can-stop", "n9").exit()).isEqualTo(7);
        assertThat(cluster.cli().run("member", "can-stop").exit()).isEqualTo(2);
        assertThat(cluster.cli().run("member", "can-stop", "n1", "n2").exit()).isEqualTo(2);
    }

    @Test
    void canStopDoesNotAdviseStartingNodeThatRunsOnEmptyDisk() {
        cluster.wipe(cluster.node(3));
        assertThat(cluster.cli().run("member", "can-stop", "n2").err())
                .contains("next: raftctl doctor");
    }

    @Test
    void canStopNamesTheMissingCertificateHalfwayToTls() {
        cluster.node(1).deny("the node requires TLS; next: run again with --tls DIR");
        cluster.node(2).deny("the node requires TLS; next: run again with --tls DIR");
        var result = cluster.cli().run("member", "can-stop", "n3");
        assertThat(result.exit()).isEqualTo(8);
        assertThat(result.err())
                .contains("cannot ask n1: the node requires TLS", "--tls DIR")
                .doesNotContain("no leader");
    }
}
