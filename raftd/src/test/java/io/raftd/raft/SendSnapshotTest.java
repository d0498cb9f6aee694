package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.InstallReply;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests snapshot transfers that are started by an operator. The leader sends the snapshot even if
 * the peer could catch up from the log.
 */
class SendSnapshotTest {
    private static final ReplicaId N3 = TestCluster.id("n3");

    /** Uses 100-byte chunks, keeps one entry at compaction, and caches almost no entries. */
    private static final Settings SMALL = new Settings(
            TestCluster.SETTINGS.electionTimeout(),
            TestCluster.SETTINGS.heartbeat(),
            1000,
            1000,
            100,
            1000,
            100,
            1);

    private final TestCluster cluster = new TestCluster(SMALL, "n1", "n2", "n3");

    @BeforeEach
    void elect() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
    }

    private static boolean bringsN3Entries(Message m) {
        return m instanceof AppendEntries a && a.to().equals(N3) && !a.entries().isEmpty();
    }

    private SnapshotSendOutcome send(String to) {
        SnapshotSendOutcome[] result = new SnapshotSendOutcome[1];
        cluster.turn("n1", raft -> result[0] = raft.sendSnapshot(TestCluster.id(to)));
        return result[0];
    }

    private void propose(int entries) {
        for (int i = 0; i < entries; i++) {
            cluster.propose("n1", "entry " + i);
            cluster.settle();
        }
        cluster.elapse(2 * TestCluster.HEARTBEAT);
    }

    /**
     * Makes n3 miss ten entries while it still answers heartbeats. Then takes a snapshot on n1 and
     * returns that snapshot.
     */
    private Snapshot leaveN3Behind() {
        cluster.lose(SendSnapshotTest::bringsN3Entries);
        propose(10);
        Snapshot taken = cluster.takeSnapshot("n1");
        assertThat(cluster.raft("n1").firstIndex()).isLessThan(taken.index() - 5);
        assertThat(cluster.raft("n1").snapshotsInUse()).isEmpty();
        return taken;
    }

    @Test
    void sendsSnapshotToLaggingPeer() {
        Snapshot taken = leaveN3Behind();
        cluster.lose(m -> bringsN3Entries(m) || m instanceof InstallReply);
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.IN_PROGRESS);
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(taken);
        assertThat(send("n3"))
                .as("outcome of a second request during the transfer")
                .isEqualTo(SnapshotSendOutcome.IN_PROGRESS);
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(taken);
        cluster.lose(SendSnapshotTest::bringsN3Entries);
        cluster.elapse(5 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(cluster.raft("n1").snapshotsInUse()).isEmpty();
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.UNCHANGED);
        cluster.heal();
        propose(1);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    /** Normal replication continues during the transfer. */
    @Test
    void transferStopsIfPeerCatchesUpFromLog() {
        leaveN3Behind();
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.IN_PROGRESS);
        cluster.lose(m -> m instanceof InstallSnapshot);
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").snapshot()).isNull();
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
        assertThat(cluster.raft("n1").snapshotsInUse()).isEmpty();
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.UNCHANGED);
    }

    @Test
    void sendsNothingToUpToDatePeer() {
        propose(3);
        cluster.takeSnapshot("n1");
        cluster.lose(m -> {
            assertThat(m).isNotInstanceOf(InstallSnapshot.class);
            return false;
        });
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.UNCHANGED);
        cluster.elapse(3 * TestCluster.HEARTBEAT);
    }

    @Test
    void refusesUnresponsivePeer() {
        cluster.isolate("n3");
        propose(3);
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        cluster.takeSnapshot("n1");
        assertThat(cluster.raft("n1").roleName()).isEqualTo(Event.RoleName.LEADER);
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.SILENT);
        assertThat(cluster.raft("n1").firstIndex() > 1
                        || cluster.raft("n1").snapshotsInUse().isEmpty())
                .isTrue();
    }

    @Test
    void requiresLeaderSnapshotAndKnownPeer() {
        assertThat(send("n3")).isEqualTo(SnapshotSendOutcome.NO_SNAPSHOT);
        propose(3);
        cluster.takeSnapshot("n1");
        assertThat(send("n9")).isEqualTo(SnapshotSendOutcome.NO_PEER);
        assertThat(send("n1")).isEqualTo(SnapshotSendOutcome.NO_PEER);
        assertThat(cluster.raft("n2").sendSnapshot(N3)).isEqualTo(SnapshotSendOutcome.NOT_LEADER);
    }
}
