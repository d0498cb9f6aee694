package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.KeyValueStore;
import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.Settings;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.DataDirectory.Options;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a {@link Node} that has started and has given its disk no work yet. */
class NodeStartTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loneFounderWaitsForCallsFromAFormerCluster(boolean called) {
        ManualPorts ports = new ManualPorts();
        Opened opened = DataDirectories.open(
                new CrashableFiles(), "n1", new Options(64 << 10), UUID::randomUUID);
        NodeOptions options = new NodeOptions(
                "here:1",
                "here:1",
                List.of(new Listed("n1", "here:1")),
                Settings.of(SECOND, SECOND / 10, 1 << 20, 1 << 20),
                1000,
                SnapshotPolicy.DEFAULT,
                PeerCapabilities.THIS_RELEASE,
                StateBudget.UNLIMITED,
                false,
                List.of(),
                false);
        Node node = new Node(
                opened.recovered(),
                options,
                bound -> 0,
                ports.ports(new NoSnapshots(), new KeyValueStore()),
                0);

        // The wait begins with the first turn, however long the start has taken.
        node.turn(10 * SECOND, 0);
        node.turn(12 * SECOND, 0);
        ports.runJobs();
        assertThat(ports.storageCalls).noneMatch(call -> call.startsWith("form"));

        if (called) {
            node.offer(new Input.ReceivedBootstrap(new Application(
                    new ReplicaId("n2", UUID.randomUUID()),
                    "there:1",
                    UUID.randomUUID(),
                    Condition.LEADERLESS,
                    PeerCapabilities.THIS_RELEASE,
                    List.of())));
        }
        node.turn((called ? 100 : 13) * SECOND, 0);
        ports.runJobs();
        assertThat(ports.storageCalls.stream().anyMatch(call -> call.startsWith("form")))
                .isEqualTo(!called);
    }

    /** A monotonic clock may start at any value, also at a negative one. */
    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE / 2, 0, Long.MAX_VALUE / 2})
    void fullDiskIsCheckedForSpace(long start) {
        ManualPorts ports = new ManualPorts();
        ports.full = true;
        Opened opened = DataDirectories.open(
                new CrashableFiles(), "n1", new Options(64 << 10), UUID::randomUUID);
        Node node = new Node(
                opened.recovered(),
                NewNodeOptions.of(
                        "here:1",
                        List.of(new Listed("n1", "here:1"), new Listed("n2", "there:1")),
                        new Settings(SECOND, SECOND / 10, 1 << 20, 1 << 20, 1 << 20, 1 << 20),
                        1000,
                        SnapshotPolicy.DEFAULT,
                        PeerCapabilities.THIS_RELEASE,
                        StateBudget.UNLIMITED),
                bound -> 0,
                ports.ports(new NoSnapshots(), new KeyValueStore()),
                start);

        node.turn(start + SECOND, 0);
        ports.runJobs();

        assertThat(ports.storageCalls).containsExactly("idle");
    }
}
