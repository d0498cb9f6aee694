package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which entries a leader keeps for lagging peers during log compaction. */
class KeptLogTest {
    private static final ReplicaId N3 = TestCluster.id("n3");
    private static final int KEPT = 5;
    private static final int WINDOW = 4096;
    private static final Settings SETTINGS = new Settings(
            TestCluster.ELECTION_TIMEOUT * TestCluster.MS,
            TestCluster.HEARTBEAT * TestCluster.MS,
            1024,
            WINDOW,
            1024,
            1024,
            256,
            KEPT);

    private final TestCluster cluster = new TestCluster(SETTINGS, "n1", "n2", "n3");

    private void propose(int entries) {
        for (int i = 0; i < entries; i++) {
            cluster.propose("n1", "entry " + i);
            cluster.settle();
        }
    }

    /** Compacts the entries that n3 needs, and stalls the resulting snapshot transfer. */
    private void beginATransfer() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.isolate("n3");
        propose(50);
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        cluster.takeSnapshot("n1");
        cluster.lose(m -> m instanceof InstallSnapshot s && s.offset() > 0);
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").snapshotsInUse()).hasSize(1);
    }

    @Case("S47")
    @Test
    void peerThatDiesDuringTransferDoesNotBlockCompaction() {
        beginATransfer();
        cluster.crash("n3");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        for (int i = 0; i < 20; i++) {
            propose(10);
            Snapshot taken = cluster.takeSnapshot("n1");
            assertThat(cluster.raft("n1").firstIndex()).isEqualTo(taken.index() + 1 - KEPT);
        }
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").snapshotsInUse()).isEmpty();
        cluster.heal();
        cluster.start("n3");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    /** Newer snapshots must not make the peer start over while it catches up. */
    @Case("S47")
    @Test
    void aSlowPeerIsSentOneSnapshotAndThenEntries() {
        beginATransfer();
        Set<Snapshot> sent = new HashSet<>();
        cluster.onTurn = (replica, ready) -> ready.messages().forEach(m -> {
            if (m instanceof InstallSnapshot s) {
                sent.add(s.snapshot());
            }
        });
        cluster.heal();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        cluster.lose(m -> m instanceof AppendEntries a
                && a.to().equals(N3)
                && !a.entries().isEmpty());
        for (int i = 0; i < 10; i++) {
            propose(10);
            cluster.elapse(TestCluster.HEARTBEAT);
            cluster.takeSnapshot("n1");
        }
        cluster.heal();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(sent).hasSize(1);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    /**
     * For a peer far behind, a new snapshot is cheaper than the missing entries. Keeping those
     * entries could also fill the disk.
     */
    @Test
    void peerThatLagsTooFarDoesNotBlockCompaction() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.lose(m -> m instanceof AppendEntries a
                && a.to().equals(N3)
                && !a.entries().isEmpty());
        cluster.propose("n1", "x".repeat(6 * WINDOW));
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(firstAfterASmallSnapshot()).isLessThanOrEqualTo(3);
        for (int i = 0; i < 10; i++) {
            cluster.propose("n1", "x".repeat(WINDOW));
            cluster.elapse(TestCluster.HEARTBEAT);
        }
        assertThat(firstAfterASmallSnapshot()).isEqualTo(cluster.raft("n1").lastIndex() + 1 - KEPT);
    }

    /** Takes a snapshot with a faked size of 100 bytes, and returns the leader's first index. */
    private long firstAfterASmallSnapshot() {
        Snapshot taken = cluster.at("n1").takeSnapshot();
        Snapshot small = new Snapshot(taken.point(), 100, taken.digest());
        cluster.turn("n1", raft -> raft.snapshotTaken(small, 0));
        return cluster.raft("n1").firstIndex();
    }
}
