package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.view.UpgradeAdvice;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Uses the Java client in a cluster in which n3 still runs a release without leases and watches.
 */
@Tag("upgrade")
class MixedJavaClientIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String ADVICE = "n3 must be upgraded first";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(Release.FIRST.checkout());

    @Test
    void newCallsNameTheOldNodeWhetherItLeadsOrNot() throws Exception {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        upgrade("n1");
        upgrade("n2");
        ClientOptions options =
                new ClientOptions(Endpoint.parseList(daemons.endpoints()), SOON, SOON);
        try (RaftdClient client = RaftdClient.connect(options);
                ClusterClient wire = new ClusterClient(options)) {
            for (String leader : List.of("n1", "n3")) {
                await().atMost(SOON).until(() -> wire.transfer(leader).ok());
                client.put("k", leader);
                assertThat(client.get("k").orElseThrow().value()).hasToString(leader);
                assertThatThrownBy(() -> client.lock("job")).hasMessageStartingWith(ADVICE);
                assertThatThrownBy(() -> client.watch(Keys.of("k"))).hasMessageStartingWith(ADVICE);
                Request.Builder grant = Request.newBuilder();
                grant.getLeaseBuilder().getGrantBuilder().setTtlMs(1000);
                assertThat(UpgradeAdvice.explain(wire, wire.call(grant.build(), ByteString.EMPTY))
                                .message())
                        .startsWith(ADVICE);
            }
            upgrade("n3");
            assertThat(client.lock("job").isHeld()).isTrue();
        }
    }

    private void upgrade(String id) {
        LiveNode node = daemons.get(id);
        node.stop();
        node.use(Release.CURRENT.checkout());
        node.start();
        daemons.awaitHealthy();
    }
}
