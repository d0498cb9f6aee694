package io.raftctl.health.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.HastyMachine;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the conditions and timeouts of {@code raftctl wait} against a fake cluster. */
class WaitCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void succeedsWhenConditionsAlreadyHold() {
        Result result = cluster.cli()
                .run(
                        "wait",
                        "leader",
                        "healthy",
                        "voter=n2",
                        "member-count=3",
                        "applied=120",
                        "caught-up=n3");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "voter=n9, n9 is not a voter",
        "member-count=4, the cluster does not have 4 members",
        "applied=121, the leader has not applied index 121",
        "caught-up=n9, n9 has not caught up"
    })
    void timesOutOnUnmetCondition(String condition, String message) {
        Result result = cluster.cli().run("wait", "leader", condition, "--timeout", "1s");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.err()).contains("raftctl: " + message + " after 1 s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "leaders",
                "leader=n1",
                "healthy=yes",
                "voter",
                "voter=",
                "member-count=x",
                "member-count=-1",
                "applied",
                "applied=99999999999999999999"
            })
    void rejectsInvalidConditions(String condition) {
        Result result = cluster.cli().run("wait", condition);
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("condition '" + condition + "'");
    }

    @ParameterizedTest
    @CsvSource({"119, 5", "120, 0"})
    void leaderHasCaughtUpOnlyWithWhatItHasStored(long stored, int exit) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(
                        Response.newBuilder().setStatus(node.status().setDurableIndex(stored))));

        assertThat(cluster.cli()
                        .on(new HastyMachine())
                        .run("wait", "caught-up=n1")
                        .exit())
                .isEqualTo(exit);
    }

    /** Each poll takes ten seconds, in which n3 applies {@code step} more entries. */
    @ParameterizedTest
    @CsvSource({
        "caught-up=n3, 5, '', 0",
        "caught-up=n3, 5, 60s, 5",
        "caught-up=n3, 0, '', 5",
        "voter=n9, 5, '', 5"
    })
    void withoutATimeoutWaitsWhileAMemberCatchesUp(
            String condition, int step, String timeout, int exit) {
        AtomicInteger applied = new AtomicInteger();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            if (node.id().equals("n3")) {
                status.setAppliedIndex(applied.addAndGet(step));
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });

        Result result = cluster.cli()
                .on(new HastyMachine())
                .with("RAFTCTL_TIMEOUT", timeout)
                .run("wait", condition);

        assertThat(result.exit()).isEqualTo(exit);
        assertThat(result.err().contains("n3 is catching up")).isEqualTo(step > 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "4000, 560"})
    void silentMemberGetsTheTimeToLoadTheData(long mebibytes, long seconds) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status().setStateSize(mebibytes << 20))));
        cluster.node(3).close();
        HastyMachine machine = new HastyMachine();

        assertThat(cluster.cli()
                        .on(machine)
                        .with("RAFTCTL_TIMEOUT", "")
                        .run("wait", "caught-up=n3")
                        .exit())
                .isEqualTo(5);
        assertThat(machine.nanoTime() / 1_000_000_000).isBetween(seconds - 10, seconds + 10);
    }

    @Test
    void silentClusterMayStillBeLoading() {
        Cli cli = cluster.cli().on(new HastyMachine()).with("RAFTCTL_TIMEOUT", "");
        cluster.close();

        Result result = cli.run("wait", "healthy");

        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.err()).contains("no node answers after", "loaded its data", "--timeout");
    }

    @Test
    void requiresCondition() {
        assertThat(cluster.cli().run("wait").exit()).isEqualTo(2);
    }

    @Test
    void rejectsNodeTogetherWithAll() {
        assertThat(cluster.cli()
                        .run("wait", "applied=1", "--all", "--node", "n1")
                        .exit())
                .isEqualTo(2);
    }

    @Test
    void pollsUntilLeaderAppears() {
        AtomicInteger asked = new AtomicInteger();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            return Answer.of(Response.newBuilder()
                    .setStatus(asked.incrementAndGet() > 6 ? status : status.clearLeader()));
        });
        assertThat(cluster.cli().run("wait", "leader", "--timeout", "10s").exit())
                .isZero();
        assertThat(asked).hasValueGreaterThan(6);
    }

    @Test
    void appliedConditionChecksLeaderUnlessNodeOrAllIsGiven() {
        cluster.expectTimeouts();
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(
                                node.status().setAppliedIndex(node.id().equals("n3") ? 50 : 120))));
        Cli cli = cluster.cli();
        assertThat(cli.run("wait", "applied=120").exit()).isZero();
        assertThat(cli.run("wait", "applied=120", "--node", "n2").exit()).isZero();
        assertThat(cli.run("wait", "applied=120", "--node", "n3").exit()).isEqualTo(5);
        assertThat(cli.run("wait", "applied=120", "--all").exit()).isEqualTo(5);
        assertThat(cli.run("wait", "applied=50", "--all").exit()).isZero();
    }

    @Test
    void caughtUpWaitsOnlyForTheCommitIndexSeenInTheFirstPoll() {
        AtomicInteger polls = new AtomicInteger();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            int poll = node.id().equals("n1") ? polls.incrementAndGet() : polls.get();
            Status.Builder status = node.status().setCommitIndex(100 + 10L * poll);
            return Answer.of(Response.newBuilder()
                    .setStatus(status.setAppliedIndex(
                            node.id().equals("n3") ? 80 + 10L * poll : 100 + 10L * poll)));
        });
        assertThat(cluster.cli().run("wait", "caught-up=n3", "--timeout", "10s").exit())
                .isZero();
    }

    @Test
    void learnerCountsAsMemberButNotAsVoter() {
        Cli cli = cluster.cli();
        cli.run("member", "add", "n4", cluster.start("n4").address(), "--learner");
        assertThat(cli.run("wait", "member-count=4", "caught-up=n4").exit()).isZero();
        assertThat(cli.run("wait", "voter=n4", "--timeout", "500ms").exit()).isEqualTo(5);
        cli.run("member", "promote", "n4");
        assertThat(cli.run("wait", "voter=n4", "healthy").exit()).isZero();
    }

    @Test
    void waitsUntilTimeoutWhenNoNodeAnswers() {
        String endpoints = cluster.endpoints();
        cluster.close();
        Result result = new Cli().run("wait", "leader", "-e", endpoints, "--timeout", "400ms");
        assertThat(result.exit()).isEqualTo(5);
    }
}
