package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates a power loss on all nodes at once. Each node stores its data on its own ext4 image. The
 * power loss drops data that was not fsynced. Every acknowledged write must survive.
 */
class PowerLossIT {
    private static final int NODES = 3;
    private static final Duration SERVED_WITHIN = Duration.ofSeconds(30);

    @BeforeAll
    static void needs() throws IOException {
        TestHost.needsMounts();
        TestHost.needsStrace();
    }

    @Case("S40/process")
    @Test
    void acknowledgedWritesSurvivePowerLoss() throws IOException {
        SeededRun.of("power-loss", run -> losePower(run, 2));
    }

    @Case("S40/process")
    @Test
    @Tag("soak")
    @Timeout(1800)
    void acknowledgedWritesSurviveManyPowerLosses() throws IOException {
        SeededRun.of("power-losses", run -> losePower(run, TestRun.scaled(50)));
    }

    private static void losePower(SeededRun run, int times) throws Exception {
        try (Volumes volumes = Volumes.ext4(run.directory(), NODES);
                RelayedCluster cluster = new RelayedCluster(run.directory(), NODES)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(SERVED_WITHIN);
            try (ConcurrentClients load =
                    new ConcurrentClients(cluster::client, cluster.directory(), 6, run.seed())) {
                for (int i = 0; i < times; i++) {
                    load.awaitMore(700);
                    volumes.losePower(cluster);
                    cluster.launchAll();
                    cluster.awaitReady();
                    cluster.awaitWritable(SERVED_WITHIN);
                }
                load.finish();
            }
            cluster.stopAll(cluster.awaitEqual(SERVED_WITHIN));
        }
    }

    /**
     * Shows that the tests above can fail. With fsync disabled, the same check must find lost data.
     * The kernel may write a volume back by itself just before the power loss, so the check gets
     * three clusters to find it in.
     */
    @Test
    void detectsLossWhenFsyncIsDisabled() throws IOException {
        SeededRun.of("power-loss-unsynced", run -> {
            ThrowingCallable powerLosses = () -> {
                for (String cluster : List.of("first", "second", "third")) {
                    losePowerWithoutFsync(run.directory().resolve(cluster), run.seed());
                }
            };
            assertThatThrownBy(powerLosses)
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("no order explains");
        });
    }

    private static void losePowerWithoutFsync(Path directory, long seed) throws Exception {
        try (Volumes volumes = Volumes.ext4(directory, NODES);
                RelayedCluster cluster = new RelayedCluster(directory, NODES)) {
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitWritable(SERVED_WITHIN);
            for (String node : cluster.nodes()) {
                cluster.get(node).stop();
                cluster.get(node).launch(Strace.from(Strace.FSYNCS, "retval=0"));
            }
            cluster.awaitReady();
            try (ConcurrentClients load =
                    new ConcurrentClients(cluster::client, cluster.directory(), 2, seed)) {
                load.awaitMore(100);
                volumes.losePower(cluster);
                cluster.launchAll();
                cluster.awaitReady();
                cluster.awaitWritable(SERVED_WITHIN);
                load.finish();
            }
        }
    }
}
