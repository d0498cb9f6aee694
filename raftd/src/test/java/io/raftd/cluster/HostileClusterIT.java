package io.raftd.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a cluster of real processes and injects random faults into the network and the processes.
 * The clients' history must be linearizable. After the faults, the cluster must recover by itself
 * without data loss.
 */
@Tag("nemesis")
@Timeout(1800)
class HostileClusterIT {
    /**
     * The total time for injecting faults, split evenly between the two tests. The release gate
     * raises it.
     */
    private static final int SECONDS = Integer.getInteger("hostile.seconds", 60);

    private static final Duration BOOTSTRAPPED_WITHIN = Duration.ofSeconds(30);

    /**
     * How soon a write must succeed after all nodes are running again. This leaves time for several
     * elections on a busy machine.
     */
    private static final Duration SERVED_WITHIN = Duration.ofSeconds(15);

    private static final Duration EQUAL_WITHIN = Duration.ofSeconds(30);
    private static final int CLIENTS = 6;

    @Test
    void threeNodesSurviveRandomFaults() throws IOException {
        SeededRun.of("hostile-3", run -> runWithFaults(run, 3));
    }

    @Test
    void fiveNodesSurviveRandomFaults() throws IOException {
        SeededRun.of("hostile-5", run -> runWithFaults(run, 5));
    }

    private static void runWithFaults(SeededRun run, int size) throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(run.directory(), size)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(BOOTSTRAPPED_WITHIN);
            try (ConcurrentClients load = new ConcurrentClients(cluster, CLIENTS, run.seed())) {
                Nemesis nemesis = new Nemesis(cluster, run.seed());
                long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS) / 2;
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
