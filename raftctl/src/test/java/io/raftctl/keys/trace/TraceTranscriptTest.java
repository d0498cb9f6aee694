package io.raftctl.keys.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.GoldenTranscript;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.protocol.wire.WriteTrace.Step;
import io.raftd.protocol.wire.Written;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks the exact output of {@code raftctl trace}. */
class TraceTranscriptTest {
    private final FakeCluster cluster = new FakeCluster();
    private final WriteTrace.Builder trace =
            WriteTrace.newBuilder().setLeader("n1").setTerm(7).setIndex(121);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void outputMatchesTheTranscript() {
        Response.Builder written =
                Response.newBuilder().setWritten(Written.newBuilder().setRevision(42));
        GoldenTranscript transcript = new GoldenTranscript();
        answer(Request.OpCase.PUT, written.setTraced(trace));
        answer(
                Request.OpCase.TRACE_READ,
                Response.newBuilder()
                        .setCode(ErrorCode.NOT_FOUND.number())
                        .setMessage("n1 has no step timings for index 121"));
        transcript
                .comment("The leader no longer has the times.")
                .run(cluster.cli(), "trace", "put", "k", "v")
                .run(cluster.cli(), "trace", "put", "k", "v", "-o", "json")
                .run(cluster.cli(), "trace", "show", "121");
        step("n1", "queue", 0, 100).setCritical(true);
        step("n1", "fsync", 100, 2000);
        step("n2", "round_trip", 100, 250_000);
        step("n3", "network_out", 100, 10_000).setCritical(true).setEstimated(true);
        trace.setSlowest(step("n3", "fsync", 10_100, 180_000).setCritical(true));
        step("n3", "network_back", 190_100, 10_000).setCritical(true).setEstimated(true);
        step("n1", "apply", 200_100, 50).setCritical(true);
        trace.setTotalUs(200_150).setBatchEntries(3).addPending("n4");
        answer(Request.OpCase.TRACE_READ, Response.newBuilder().setTrace(trace));
        transcript
                .comment("n2 sent no times, n3 has a slow disk, and the learner n4 is down.")
                .run(cluster.cli(), "trace", "put", "k", "v", "--wait", "30ms")
                .run(cluster.cli(), "trace", "show", "-o", "json")
                .comment("Mistakes.")
                .run(cluster.cli(), "trace", "show", "0")
                .run(cluster.cli(), "trace", "put", "k")
                .verify("trace");
    }

    @Test
    void showWaitsForTheEndOfAnElection() {
        trace.setTotalUs(100).setSlowest(step("n1", "queue", 0, 100));
        answer(Request.OpCase.TRACE_READ, Response.newBuilder().setTrace(trace));
        cluster.holdElection();
        assertThat(cluster.cli().run("trace", "show").out()).contains("queue");
    }

    private void answer(Request.OpCase op, Response.Builder response) {
        cluster.on(op, (node, request, body) -> FakeNode.Answer.of(response.clone()));
    }

    private Step.Builder step(String node, String name, long startUs, long durationUs) {
        return trace.addStepsBuilder()
                .setNode(node)
                .setName(name)
                .setStartUs(startUs)
                .setDurationUs(durationUs);
    }
}
