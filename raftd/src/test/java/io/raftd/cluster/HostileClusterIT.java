package io.raftd.cluster;

import io.raftd.testing.TestRun;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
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
        SeededRun.of("hostile-3", run -> runWithFaults(run, 3, done -> done.size() < 10));
    }

    @Tag("gate")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void nodesSurviveEveryKindOfFault(int size) throws IOException {
        SeededRun.of(
                "hostile-all-" + size,
                run -> runWithFaults(
                        run, size, done -> done.size() < Nemesis.Fault.values().length));
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void nodesSurviveFiveMinutesOfRandomFaults(int size) throws IOException {
        BooleanSupplier running = TestRun.during(Duration.ofMinutes(5));
        SeededRun.of(
                "hostile-long-" + size,
                run -> runWithFaults(run, size, done -> running.getAsBoolean()));
    }

    private static void runWithFaults(SeededRun run, int size, Predicate<Set<Nemesis.Fault>> goOn)
            throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(run.directory(), size)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(BOOTSTRAPPED_WITHIN);
            try (ConcurrentClients load = new ConcurrentClients(
                    cluster::client, cluster.directory(), CLIENTS, run.seed())) {
                Nemesis nemesis = new Nemesis(cluster, run.seed());
                while (goOn.test(nemesis.done().keySet())) {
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
