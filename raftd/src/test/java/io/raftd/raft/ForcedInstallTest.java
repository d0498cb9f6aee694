package io.raftd.raft;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a leader makes a follower install a snapshot that the follower does not need. */
class ForcedInstallTest {
    private static final ReplicaId N3 = TestCluster.id("n3");

    private final TestCluster cluster = TestCluster.of(3);

    @BeforeEach
    void elect() {
        cluster.elect("n1");
        write();
    }

    private void write() {
        cluster.propose("n1", "entry");
        cluster.elapse(3 * TestCluster.HEARTBEAT);
    }

    private ForcedInstall force(long barrier) {
        ForcedInstall[] state = new ForcedInstall[1];
        cluster.turn("n1", raft -> state[0] = raft.forceSnapshot(N3, barrier));
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        return state[0];
    }

    @Case("S58/force")
    @Test
    void followerWaitsForTheSnapshotAndKeepsItsLogAndVote() {
        Raft n3 = cluster.raft("n3");
        long barrier = force(0).barrier();
        write();
        assertThat(n3.commit()).isEqualTo(barrier - 1);
        assertThat(cluster.raft("n1").snapshotOwed()).isEqualTo(barrier);

        Snapshot taken = cluster.takeSnapshot("n1");
        write();
        write();

        assertThat(n3.snapshot()).isEqualTo(taken);
        assertThat(n3.firstIndex()).isEqualTo(1);
        assertThat(n3.vote()).isEqualTo(TestCluster.id("n1"));
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
        assertThat(force(barrier).installed()).isEqualTo(taken);
        assertThat(force(0).barrier()).as("a new demand").isGreaterThan(taken.index());
    }

    @Test
    void heldFollowerCountsForTheQuorum() {
        long barrier = force(0).barrier();
        cluster.isolate("n2");

        write();

        assertThat(cluster.raft("n1").commit()).isEqualTo(barrier + 1);
    }

    @Case("S58/force")
    @Test
    void readAtTheFollowerWaitsAndRevealsNoCommit() {
        long barrier = force(0).barrier();

        long read = cluster.read("n3");
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").commit()).isLessThan(barrier);
        cluster.takeSnapshot("n1");
        cluster.elapse(6 * TestCluster.HEARTBEAT);

        assertThat(requireNonNull(cluster.answer("n3", read)).index()).isEqualTo(barrier);
    }

    @Test
    void secondOperatorJoinsTheRunningInstall() {
        assertThat(force(0).barrier()).isEqualTo(force(0).barrier());
    }

    @Test
    void demandLapsesUnlessItIsRepeated() {
        long barrier = force(0).barrier();
        long most = ForcedInstall.DURATION / 1_000_000 * 3 / 4;
        cluster.elapse(most);
        force(barrier);
        cluster.elapse(most);
        assertThat(cluster.raft("n3").commit()).isLessThan(barrier);

        cluster.elapse(most);

        assertThat(cluster.raft("n3").commit()).isEqualTo(barrier);
        assertThat(cluster.raft("n1").snapshotOwed()).isZero();
    }

    @Test
    void silentFollowerIsNotForced() {
        cluster.isolate("n3");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        long last = cluster.raft("n1").lastIndex();

        cluster.turn("n1", raft -> assertThat(raft.forceSnapshot(N3, 0)).isNull());

        assertThat(cluster.raft("n1").lastIndex()).isEqualTo(last);
    }
}
