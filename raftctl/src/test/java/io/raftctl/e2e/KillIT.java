package io.raftctl.e2e;

import io.raftd.testing.TestRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills real nodes with SIGKILL under load. Writes must resume, and no acknowledged write may be
 * lost.
 */
class KillIT {
    /** The number of kill rounds per test. */
    private static final int KILLS = TestRun.scaled(3);

    @TempDir
    Path temp;

    @Test
    void survivesRepeatedLeaderKills() throws Exception {
        try (OperatedCluster cluster = OperatedCluster.ofThree(temp.resolve("cluster"));
                BackgroundWriter writer = new BackgroundWriter(cluster)) {
            for (int i = 0; i < KILLS; i++) {
                writer.awaitMore(5);
                String leader = cluster.awaitLeader();
                cluster.get(leader).kill();
                writer.awaitMore(5);
                cluster.get(leader).start();
                cluster.awaitAll("caught-up=" + leader, "healthy");
            }
            writer.check();
        }
    }

    @Test
    void survivesKillingAllNodesAtOnce() throws Exception {
        try (OperatedCluster cluster = OperatedCluster.ofThree(temp.resolve("cluster"));
                BackgroundWriter writer = new BackgroundWriter(cluster)) {
            for (int i = 0; i < KILLS; i++) {
                writer.awaitMore(5);
                List<String> all = List.of("n1", "n2", "n3");
                all.parallelStream().forEach(n -> cluster.get(n).kill());
                all.forEach(n -> cluster.get(n).start());
                cluster.awaitHealthy();
                writer.awaitMore(5);
            }
            writer.check();
        }
    }
}
