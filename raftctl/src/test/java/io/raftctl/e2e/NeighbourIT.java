package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two clusters have the same node ids and one CA. One gets the address of the other's dead n3. */
@Tag("gate")
class NeighbourIT {
    @RegisterExtension
    private final SupervisedCluster cluster = new SupervisedCluster();

    @RegisterExtension
    private final LiveCluster neighbour = new LiveCluster(Launchers.ROOT, "--autopilot");

    @BeforeEach
    void loseAMember() {
        cluster.found(3);
        cluster.look("kv", "put", "owner", "production");
        cluster.get("n3").kill();
        cluster.awaitAll("leader");
    }

    private void startNeighbour(String id, String option, String value) {
        LiveNode node =
                neighbour.add(id, option, value, "--tls", cluster.pki(id).toString());
        if (id.equals("n3")) {
            node.setAddress(cluster.address(3));
        }
        node.start();
    }

    private void awaitDoctor(String text) {
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(cluster.inside("doctor").out())
                        .contains(text, "only if it belongs to this cluster")
                        .doesNotContain("LOST_DISK"));
    }

    @Test
    void clustersStayApart() {
        String list = neighbour.bootstrapList(2) + ",n3=" + cluster.address(3);
        startNeighbour("n3", "--bootstrap", list);
        awaitDoctor("FORMING");
        startNeighbour("n1", "--bootstrap", list);
        startNeighbour("n2", "--bootstrap", list);

        cluster.succeed("-e", neighbour.endpoints(), "wait", "healthy", "--timeout", "60s");
        cluster.succeed("-e", neighbour.endpoints(), "kv", "put", "owner", "staging");

        assertThat(cluster.succeed("-e", cluster.address(1), "kv", "get", "owner")
                        .out())
                .startsWith("production");
        cluster.succeed("-e", cluster.address(1), "kv", "put", "owner", "still production");
        assertThat(cluster.succeed("-e", cluster.address(3), "kv", "get", "owner")
                        .out())
                .startsWith("staging");
    }

    @Test
    void nodeThatJoinsTheNeighbourIsNoWipedMember() {
        startNeighbour("n3", "--join", neighbour.address(1));
        await().atMost(ProcessCluster.BOUND)
                .until(() -> neighbour
                        .get("n3")
                        .stderr()
                        .contains("no member answers at " + neighbour.address(1)));

        awaitDoctor("has not asked to join");
        startNeighbour("n1", "--bootstrap", neighbour.bootstrapList(1));
        awaitDoctor("has not asked to join");
        cluster.succeed("-e", neighbour.address(1), "wait", "voter=n3", "--timeout", "60s");
    }
}
