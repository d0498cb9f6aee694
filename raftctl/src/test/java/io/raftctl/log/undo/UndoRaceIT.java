package io.raftctl.log.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.storage.past.NewLeases;
import io.raftd.client.api.HeldLease;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes keys between two batches of an undo, on a real node. */
@Tag("smoke")
class UndoRaceIT {
    private static final int KEYS = 200;

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    @Test
    void repetitionDeletesAKeyThatAnInterruptedUndoBroughtBackTooLate() {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        Globals globals =
                new Cli().with("RAFTCTL_ENDPOINTS", cluster.endpoints()).globals();
        try (RaftdClient client = RaftdClient.connect(cluster.endpoints());
                ClusterProbe probe = new ClusterProbe(globals, Duration.ofMinutes(1))) {
            client.put("k1", "old");
            client.put("k2", "old");
            client.put("k3", "old");
            client.delete(Keys.prefix("k"));
            IndexRange mistake = lastWrite();
            Txn.Op late = new Undo(globals, probe, mistake, List.of(), KeyRange.prefix(new byte[0]))
                    .plan()
                    .reversed()
                    .get(0)
                    .write(new NewLeases(Machine.LOCAL, probe.client()));
            client.put("k1", "new");
            client.put("k2", "new");
            client.delete(Keys.prefix("k"));
            client.put("k2", "old");
            probe.client()
                    .call(
                            Request.newBuilder()
                                    .setTxn(Txn.newBuilder().addThen(late))
                                    .build(),
                            ByteString.EMPTY);
            assertThat(client.get("k1")).isPresent();

            String said = cluster.succeed("undo", "--index", mistake.toString(), "--yes")
                    .out();

            assertThat(said).contains("Undid the changes to 2 keys");
            assertThat(client.get("k3").orElseThrow().value()).hasToString("old");
            assertThat(client.get("k1")).isEmpty();
            assertThat(client.get("k2"))
                    .as("a client's own write of the old value")
                    .isPresent();
        }
    }

    private IndexRange lastWrite() {
        long index = cluster.look("log", "show", "--prefix", "k", "--last", "1")
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject()
                .get("index")
                .getAsLong();
        return new IndexRange(index, index);
    }

    @Test
    void writesDuringTheUndoStayAndSoDoDeletions() {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        Globals globals =
                new Cli().with("RAFTCTL_ENDPOINTS", cluster.endpoints()).globals();
        try (RaftdClient client = RaftdClient.connect(cluster.endpoints());
                HeldLease lease = client.lease(Duration.ofMinutes(1));
                ClusterProbe probe = new ClusterProbe(globals, Duration.ofMinutes(1))) {
            IntStream.range(100, 100 + KEYS).forEach(i -> client.put("k" + i, "old"));
            client.put("k297", "old", lease);
            client.delete(Keys.prefix("k"));
            Undo undo =
                    new Undo(globals, probe, lastWrite(), List.of(), KeyRange.prefix(new byte[0]));
            UndoPlan plan = undo.plan();

            undo.run(done -> {
                if (undo.writes() == 1) {
                    client.revoke(lease.id());
                    client.put("k298", "new");
                    client.put("k299", "new");
                    client.delete("k299");
                }
            });

            assertThat(client.list(Keys.prefix("k")).items()).hasSize(KEYS - 2);
            assertThat(client.get("k298").orElseThrow().value()).hasToString("new");
            assertThat(client.get("k299")).isEmpty();
            assertThat(plan.leftOut(Reversal.Obstacle.WRITTEN_SINCE)).hasSize(2);
            assertThat(plan.leftOut(Reversal.Obstacle.LEASE_ENDED)).hasSize(1);
        }
        assertThat(Stream.of("x", "5..3", "0", "999999")
                        .map(range -> cluster.inside("undo", range).exit()))
                .containsExactly(2, 2, 2, 7);
    }
}
