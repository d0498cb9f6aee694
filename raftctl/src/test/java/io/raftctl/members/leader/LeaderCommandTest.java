package io.raftctl.members.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Transferred;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code leader show}, {@code transfer} and {@code step-down} against a fake cluster. */
class LeaderCommandTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> targets = new CopyOnWriteArrayList<>();

    @BeforeEach
    void transfer() {
        cluster.on(OpCase.TRANSFER, (node, request, body) -> {
            String target = request.getTransfer().getTarget();
            targets.add(target);
            return Answer.of(Response.newBuilder()
                    .setTransferred(Transferred.newBuilder()
                            .setTerm(8)
                            .setLeader(target.isEmpty() ? "n2" : target)));
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void showPrintsTheLeader() {
        assertThat(cluster.cli().run("leader", "show").out()).isEqualTo("n1\n");
        assertThat(cluster.cli().run("leader", "show", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"leader\":\"n1\",\"address\":\""
                        + cluster.node(1).address() + "\",\"term\":7}\n");
    }

    @Test
    void exitsWith4WithoutLeader() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) ->
                        Answer.of(Response.newBuilder().setStatus(node.status().clearLeader())));
        assertThat(cluster.cli().run("leader", "show").exit()).isEqualTo(4);
        assertThat(cluster.cli()
                        .run("leader", "transfer", "n2", "--timeout", "1s")
                        .exit())
                .isEqualTo(4);
        assertThat(cluster.cli().run("leader", "step-down", "--timeout", "1s").exit())
                .isEqualTo(4);
        assertThat(targets).isEmpty();
    }

    @Test
    void aTransferWaitsForTheEndOfAnElection() {
        cluster.holdElection();
        assertThat(cluster.cli().run("leader", "transfer", "n3").out()).isEqualTo("n3\n");
    }

    @Test
    void aLeaderThatOnlyItsFollowersStillNameIsNotTrusted() {
        cluster.node(1).close();
        Result result = cluster.cli().run("leader", "transfer", "n1", "--timeout", "1s");
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.err()).contains("the leader n1 does not answer");
        assertThat(cluster.cli().run("member", "can-stop", "n1").err())
                .contains("the leader n1 does not answer", "raftctl doctor");
    }

    @Test
    void transfersToNodeGivenByIdOrAddress() {
        assertThat(cluster.cli().run("leader", "transfer", "n3").out()).isEqualTo("n3\n");
        Result byAddress =
                cluster.cli().run("leader", "transfer", cluster.node(3).address(), "-o", "json");
        assertThat(byAddress.out())
                .isEqualTo("{\"schema\":1,\"leader\":\"n3\",\"term\":8,\"changed\":true,"
                        + "\"dryRun\":false,\"wouldChange\":true}\n");
        assertThat(cluster.cli().run("leader", "transfer").out()).isEqualTo("n2\n");
        assertThat(cluster.cli().run("leader", "step-down").out()).isEqualTo("n2\n");
        assertThat(targets).containsExactly("n3", "n3", "", "");
    }

    @Test
    void transferToCurrentLeaderIsUnchanged() {
        Result result = cluster.cli().run("leader", "transfer", "n1");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("unchanged\n");
        assertThat(targets).isEmpty();
    }

    @Test
    void dryRunChangesNothing() {
        assertThat(cluster.cli().run("leader", "transfer", "n2", "--dry-run").out())
                .isEqualTo("Now    n1 leads\nAfter  n2 leads\n");
        assertThat(cluster.cli().run("leader", "step-down", "--dry-run").out())
                .isEqualTo("Now    n1 leads\nAfter  the best follower leads\n");
        assertThat(targets).isEmpty();
    }

    @Test
    void refusesTransferToNonMemberOrLearner() {
        assertThat(cluster.cli().run("leader", "transfer", "n9").exit()).isEqualTo(7);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status();
            var n3 = status.getVoters(2);
            return Answer.of(
                    Response.newBuilder().setStatus(status.removeVoters(2).addLearners(n3)));
        });
        Result learner = cluster.cli().run("leader", "transfer", "n3");
        assertThat(learner.exit()).isEqualTo(6);
        assertThat(learner.err()).contains("n3 is a learner");
        assertThat(targets).isEmpty();
    }

    @Test
    void printsRefusalFromLeader() {
        cluster.on(
                OpCase.TRANSFER,
                (node, request, body) -> Answer.failed(ErrorCode.REFUSED, "n2 lags"));
        Result result = cluster.cli().run("leader", "transfer", "n2");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("n2 lags", "next: raftctl status");
    }

    @Test
    void failedTakeoverHasAdvice() {
        cluster.on(
                OpCase.TRANSFER,
                (node, request, body) ->
                        Answer.failed(ErrorCode.REFUSED, "n3 did not take over; n1 still leads"));
        assertThat(cluster.cli().run("leader", "transfer", "n3").err())
                .contains("n3 did not take over", "next: raftctl status");
    }

    @Test
    void targetThatIsDownIsRefusedWithoutAnAttempt() {
        cluster.node(3).close();
        Result result = cluster.cli().run("leader", "transfer", "n3");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("n3 does not answer: connection refused");
    }
}
