package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ClientsTest {
    /** Returns the timeouts with which two requests of a bulk job arrive, in ms. */
    private static List<Integer> timeouts(String option) {
        List<Integer> seen = new CopyOnWriteArrayList<>();
        try (FakeCluster cluster = new FakeCluster();
                ClusterClient client = cluster.cli()
                        .with("RAFTCTL_TIMEOUT", option)
                        .globals()
                        .clients()
                        .forBulk()) {
            cluster.on(Request.OpCase.BARRIER, (node, request, body) -> {
                seen.add(request.getTimeoutMs());
                return FakeNode.Answer.of(Response.newBuilder());
            });
            Failure.check(client.barrier());
            Failure.check(client.barrier());
        }
        return seen;
    }

    @Test
    void aBulkJobGetsMoreTimeOnceItHasBegun() {
        List<Integer> seen = timeouts("");
        assertThat(seen.get(0)).isLessThanOrEqualTo(5000);
        assertThat(seen).anyMatch(ms -> ms > 5000);
    }

    @Test
    void anExplicitTimeoutHoldsForEachRequest() {
        assertThat(timeouts("10s")).isNotEmpty().allMatch(ms -> ms <= 10_000);
    }
}
