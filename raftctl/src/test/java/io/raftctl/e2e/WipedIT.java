package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a real node no longer counts as a voter after its data directory is deleted. */
class WipedIT {
    @TempDir
    Path temp;

    @Test
    @Tag("smoke")
    void aWipedFollowerNeitherVotesNorAcknowledges() throws IOException {
        try (OperatedCluster cluster = OperatedCluster.ofThree(temp.resolve("cluster"))) {
            cluster.succeed("kv", "put", "a", "1");
            String leader = cluster.awaitLeader();
            String wiped = cluster.othersThan(leader).get(0);
            String left = cluster.othersThan(leader).get(1);
            Path data = cluster.get(wiped).data();
            cluster.get(wiped).kill();
            OperatedCluster.delete(data);
            cluster.get(wiped).start();
            cluster.succeed("kv", "put", "a", "2");
            await().atMost(ProcessCluster.BOUND)
                    .untilAsserted(() -> assertThat(cluster.ctl(
                                            "status",
                                            "-o",
                                            "json",
                                            "-e",
                                            cluster.get(wiped).address())
                                    .out())
                            .contains("\"state\":\"waiting\"")
                            .contains("member replace " + wiped));
            cluster.get(left).kill();
            assertThat(cluster.ctl("kv", "put", "a", "3", "--timeout", "4s").exit())
                    .as("there is no quorum while one node is wiped and another is dead")
                    .isIn(4, 10);
            cluster.get(left).start();
            cluster.awaitAll("leader");
            cluster.succeed("kv", "put", "a", "4");
            assertThat(cluster.succeed("kv", "get", "a").out()).isEqualTo("4\n");
        }
    }
}
