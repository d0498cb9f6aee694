package io.raftctl.health.status;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Compares the output of the commands {@code status}, {@code health}, {@code doctor} and
 * {@code wait} with the expected output, which is stored in transcript files.
 */
class ClusterTranscriptTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Cli cli = cluster.cli().with("RAFTCTL_TIMEOUT", "30s");
    private final GoldenTranscript transcript = new GoldenTranscript();

    @BeforeEach
    void setUp() {
        for (int n = 1; n <= 3; n++) {
            transcript.replacing(cluster.node(n).address(), "10.0.0." + n + ":7001");
        }
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setEvents(EventsPage.newBuilder().setNode(node.id()))));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void report(String id, Consumer<Status.Builder> change) {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status()
                    .setDiskFreeBytes(78L << 30)
                    .setStateSize(31 << 20)
                    .setStateLimit(178 << 20)
                    .setStateTwice(178 << 20)
                    .setFeatureLevel(1)
                    .setMaxFeatureLevel(2);
            if (node.id().equals(id)) {
                change.accept(status);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
    }

    private void look(String situation) {
        transcript.comment(situation).run(cli, "status").run(cli, "health").run(cli, "doctor");
    }

    @Test
    void nodesFailOneAfterAnother() {
        report("n1", status -> {});
        look("healthy");
        cluster.node(3).close();
        report(
                "n1",
                status -> status.getPeersBuilder(1)
                        .setRecentlyActive(false)
                        .setLastContactMs(252_000));
        look("n3 is down");
        cluster.node(1).close();
        report("n2", status -> status.clearLeader().setRole("precandidate"));
        look("no quorum");
        transcript.run(cli, "wait", "leader", "--timeout", "1s");
        cluster.close();
        transcript.comment("no node answers").run(cli, "status").verify("cluster-outage");
    }

    @Test
    void nodesAreUpButHaveProblems() {
        report("n1", status -> status.setDiskFreeBytes(640 << 20).setLogBytes(310 << 20));
        look("the leader's disk is nearly full");
        report("n2", status -> status.addAlarms("NO_SPACE").setDiskFreeBytes(0));
        look("a follower's disk is full");
        report("n1", status -> status.getPeersBuilder(1).setRecentlyActive(false));
        look("n3 is cut off");
        report("n3", status -> status.addAlarms("DIVERGED"));
        look("n3 has diverged");
        transcript.verify("cluster-problems");
    }

    @Test
    void mistakesGetACorrection() {
        transcript
                .run(cli, "wait", "caughtup=n3")
                .run(cli, "wait", "caught-up", "n3")
                .run(cli, "wait", "leader=n1")
                .run(cli, "wait", "quorum")
                .run(cli, "wait", "Healthy")
                .run(cli, "wait", "applied=-1")
                .run(cli, "wait", "caught-up=n9", "--timeout", "1s")
                .run(cli, "health", "--max-lag", "-1")
                .verify("cluster-mistakes");
    }
}
