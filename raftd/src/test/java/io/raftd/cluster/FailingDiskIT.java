package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.acceptance.Case;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests a cluster of real processes under load while its disks fail, slow down or fill up. */
class FailingDiskIT {
    private static final Duration SERVED_WITHIN = Duration.ofSeconds(30);
    private static final int DISK_FAILED = 69;
    private static final int CLIENTS = 4;

    private interface DiskFault {
        void applyTo(RelayedCluster cluster, ConcurrentClients load) throws Exception;
    }

    @BeforeAll
    static void needs() {
        TestHost.needsStrace();
    }

    /**
     * Runs a three-node cluster under load, applies the fault, and checks that no acknowledged
     * write is lost.
     */
    private static void underLoad(SeededRun run, DiskFault fault) throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(run.directory(), 3)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(SERVED_WITHIN);
            try (ConcurrentClients load = new ConcurrentClients(
                    cluster::client, cluster.directory(), CLIENTS, run.seed())) {
                fault.applyTo(cluster, load);
                cluster.awaitWritable(SERVED_WITHIN);
                load.awaitMore(100);
                load.finish();
            }
            cluster.stopAll(cluster.awaitEqual(SERVED_WITHIN));
        }
    }

    /**
     * A failed fsync must not be retried, because the retry can succeed although the data is lost.
     */
    @Case("S41/process")
    @Test
    void nodeExitsWithReasonWhenFsyncFails() throws IOException {
        SeededRun.of(
                "fsync-fails",
                run -> underLoad(run, (cluster, load) -> {
                    String leader = cluster.leader();
                    Map<String, String> errors =
                            Map.of(leader, "EIO", other(cluster, leader), "ENOSPC");
                    for (String node : errors.keySet()) {
                        String error = errors.get(node);
                        injectIntoFsyncs(
                                "error=" + error + ":when=3",
                                cluster,
                                node,
                                () -> cluster.get(node).awaitEnd(DISK_FAILED));
                        assertThat(cluster.get(node).process().err())
                                .contains("cannot fsync log/", "then start again")
                                .contains(
                                        error.equals("EIO") ? "check the disk" : "free some space");
                        load.awaitMore(50);
                        StoppedReplicas.checkIntact(cluster.get(node).data());
                        cluster.get(node).launch();
                        cluster.get(node).awaitReady();
                    }
                }));
    }

    /** The two followers form a quorum, so commits do not wait for the leader's own fsync. */
    @Test
    void slowLeaderDiskDoesNotBlockClients() throws IOException {
        SeededRun.of(
                "slow-fsync",
                run -> underLoad(run, (cluster, load) -> {
                    load.awaitMore(100);
                    injectIntoFsyncs(
                            "delay_enter=3s", cluster, cluster.leader(), () -> load.awaitMore(500));
                }));
    }

    @Case("S42/process")
    @Test
    void fullDisksRefuseWritesUntilThereIsSpaceAgain() throws IOException {
        TestHost.needsMounts();
        SeededRun.of("full-disk", run -> {
            try (Volumes volumes = Volumes.tmpfs(run.directory(), 3, 4 << 20)) {
                underLoad(run, (cluster, load) -> fill(volumes, cluster, load));
            }
        });
    }

    private static void fill(Volumes volumes, RelayedCluster cluster, ConcurrentClients load)
            throws IOException {
        load.awaitMore(100);
        volumes.fill();
        try (ClusterClient client = cluster.client(Duration.ofMillis(500))) {
            await().atMost(SERVED_WITHIN).until(() -> {
                load.checkAlive();
                return put(client).code() == ErrorCode.NO_SPACE;
            });
            assertThat(client.get(RelayedCluster.PROBE, false).ok()).isTrue();
            volumes.drain();
            await().atMost(SERVED_WITHIN).until(() -> put(client).ok());
        }
        for (String node : cluster.nodes()) {
            assertThat(cluster.get(node).isAlive()).as("%s is alive", node).isTrue();
        }
    }

    private static Outcome put(ClusterClient client) {
        return client.put(RelayedCluster.PROBE, RelayedCluster.PROBE);
    }

    private static String other(RelayedCluster cluster, String node) {
        return cluster.nodes().stream().filter(n -> !n.equals(node)).findFirst().orElseThrow();
    }

    private static void injectIntoFsyncs(
            String injection, RelayedCluster cluster, String node, Strace.TracedAction action)
            throws Exception {
        Strace.during(
                cluster.get(node).process(),
                cluster.directory().resolve(node + ".strace"),
                Strace.FSYNCS,
                injection,
                action);
    }
}
