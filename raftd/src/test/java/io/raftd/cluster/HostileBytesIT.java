package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.acceptance.Case;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.sim.campaign.GateReport;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Floods every node's port with invalid input, and checks that every write of a normal client
 * succeeds.
 */
class HostileBytesIT {
    private static final Duration SERVED_WITHIN = Duration.ofSeconds(30);
    private static final int ATTACKERS = 4;
    private static final int IDLE = 500;

    /** Each attacker's pause between connections, which leaves CPU time for the nodes. */
    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private interface Attack {
        void on(RelayedCluster cluster) throws Exception;
    }

    @Case("S44/process")
    @Test
    void goodClientsAreServed() throws IOException {
        SeededRun.of(
                "hostile-bytes",
                run -> survives(run, cluster -> underAttack(cluster, run.seed(), 4)));
    }

    /**
     * Latencies are worth reporting only in the gate, where no other test shares the processors.
     */
    @Case("S44/process")
    @Test
    @Tag("gate")
    void goodClientsAreServedForAMinute() throws IOException {
        SeededRun.of(
                "hostile-bytes-long",
                run -> survives(run, cluster -> {
                    p99Ms(cluster, 1);
                    double before = p99Ms(cluster, 2);
                    double during = underAttack(cluster, run.seed(), 60);
                    double after = p99Ms(cluster, 2);
                    GateReport.section(
                            "5-hostile-bytes",
                            String.format(Locale.ROOT, """
                            ## Hostile bytes

                            p99 of puts: %.1f ms before, %.1f under attack, %.1f after
                            """, before, during, after));
                }));
    }

    private static void survives(SeededRun run, Attack attack) throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(run.directory(), 3)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(SERVED_WITHIN);
            attack.on(cluster);
            for (String node : cluster.nodes()) {
                assertThat(cluster.get(node).isAlive()).as("%s is alive", node).isTrue();
                assertThat(cluster.get(node).process().err()).doesNotContain("unexpected error");
            }
            cluster.stopAll(cluster.awaitEqual(SERVED_WITHIN));
        }
    }

    private static double underAttack(RelayedCluster cluster, long seed, int seconds)
            throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(ATTACKERS);
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < IDLE; i++) {
                var port = cluster.port(cluster.nodes().get(i % cluster.nodes().size()));
                idle.add(new Socket(port.host(), port.port()));
            }
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            List<Future<Integer>> attacks = new ArrayList<>();
            for (int i = 0; i < ATTACKERS; i++) {
                attacks.add(threads.submit(new Attacker(
                        cluster.nodes().stream().map(cluster::port).toList(),
                        seed + i,
                        until,
                        PACE_NS)));
            }
            double p99 = p99Ms(cluster, seconds);
            for (Future<Integer> attack : attacks) {
                assertThat(attack.get(60, TimeUnit.SECONDS)).isPositive();
            }
            return p99;
        } finally {
            threads.shutdownNow();
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    /** Sends sequential puts for the given time and returns their 99th percentile latency. */
    private static double p99Ms(RelayedCluster cluster, int seconds) {
        List<Long> took = new ArrayList<>();
        ByteString value = ByteString.copyFrom(new byte[100]);
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        try (ClusterClient client = cluster.client(SERVED_WITHIN)) {
            while (System.nanoTime() - until < 0) {
                long begin = System.nanoTime();
                Outcome outcome = client.put(RelayedCluster.PROBE, value);
                took.add(System.nanoTime() - begin);
                assertThat(outcome.ok()).as("%s", outcome).isTrue();
            }
        }
        took.sort(null);
        return took.get(took.size() * 99 / 100) / 1e6;
    }
}
