package io.raftd.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs a cluster of real processes and injects random faults into the network and the processes.
 * The clients' history must be linearizable. After the faults, the cluster must recover by itself
 * without data loss.
 */
@Timeout(1800)
class HostileClusterIT {

    private static final Duration BOOTSTRAPPED_WITHIN = Duration.ofSeconds(30);

    /**
     * How soon a write must succeed after all nodes are running again. This leaves time for several
     * elections on a busy machine.
     */
    private static final Duration SERVED_WITHIN = Duration.ofSeconds(60);

    private static final Duration EQUAL_WITHIN = Duration.ofSeconds(30);
    private static final int CLIENTS = 6;

    @Test
    void threeNodesSurviveRandomFaults() throws IOException {
        SeededRun.of("hostile-3", run -> runWithFaults(run, 3, 30));
    }

    @Test
    void fiveNodesSurviveRandomFaults() throws IOException {
        SeededRun.of("hostile-5", run -> runWithFaults(run, 5, 30));
    }

    @Tag("gate")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void nodesSurviveFiveMinutesOfRandomFaults(int size) throws IOException {
        SeededRun.of("hostile-long-" + size, run -> runWithFaults(run, size, 300));
    }

    private static void runWithFaults(SeededRun run, int size, int seconds) throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(run.directory(), size)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(BOOTSTRAPPED_WITHIN);
            try (ConcurrentClients load = new ConcurrentClients(
                    cluster::client, cluster.directory(), CLIENTS, run.seed())) {
                Nemesis nemesis = new Nemesis(cluster, run.seed());
                long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
                while (System.nanoTime() - end < 0) {
                    nemesis.step();
                    load.runFor(nemesis.pauseMs());
                }
                nemesis.heal();
                cluster.awaitReady();
                long servedMs = cluster.awaitWritable(SERVED_WITHIN);
                load.awaitMore(50);
                load.finish();
                System.out.printf(
                        "%d nodes: %d operations, %d of them unknown; served %d ms after the"
                                + " last fault; %s%n",
                        size, load.answered(), load.unknown(), servedMs, nemesis.done());
            }
            cluster.stopAll(cluster.awaitEqual(EQUAL_WITHIN));
        }
    }
}
