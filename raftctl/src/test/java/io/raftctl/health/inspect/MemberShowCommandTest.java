package io.raftctl.health.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code member show} on a cluster that changes while the verb measures. */
@Tag("slow")
class MemberShowCommandTest {
    private final AtomicInteger polls = new AtomicInteger();
    private final FakeCluster cluster = new FakeCluster()
            .on(Request.OpCase.ACTIVITY_READ, (node, request, body) -> {
                polls.incrementAndGet();
                return Answer.of(Response.newBuilder());
            });

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void nodeThatFailsMeanwhileStillGetsItsPage() {
        cluster.on(
                Request.OpCase.STATUS,
                (node, request, body) -> node.id().equals("n3") && polls.get() > 0
                        ? Answer.failed(ErrorCode.FAILED, "broken")
                        : Answer.of(Response.newBuilder().setStatus(node.status())));
        Cli.Result result = cluster.cli().run("member", "show", "n3");
        assertThat(result.out()).as(result.err()).startsWith("Node n3").contains("broken");
        assertThat(result.exit()).isZero();
    }

    @Test
    void leadersFiguresAreAsRecentAsTheNodes() {
        cluster.on(Request.OpCase.STATUS, (node, request, body) -> {
            Response.Builder response = Response.newBuilder().setStatus(node.status());
            response.getStatusBuilder()
                    .getPeersBuilderList()
                    .forEach(peer -> peer.setLastContactMs(polls.get()));
            return Answer.of(response);
        });
        Cli.Result result =
                cluster.cli().run("member", "show", cluster.node(3).address(), "-o", "json");
        assertThat(result.json().get("lastContactMs").getAsLong()).isPositive();
    }
}
