package io.raftd.raft;

import static io.raftd.raft.Messages.reply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.TimeoutNow;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests leadership transfer (Raft dissertation 3.10). */
class TransferTest {
    private static final ReplicaId N1 = TestCluster.id("n1");
    private static final ReplicaId N2 = TestCluster.id("n2");
    private static final ReplicaId N3 = TestCluster.id("n3");

    private static TestCluster led() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        return cluster;
    }

    private static TransferOutcome transfer(
            TestCluster cluster, String from, @Nullable ReplicaId to) {
        TransferOutcome[] outcome = new TransferOutcome[1];
        cluster.turn(from, raft -> outcome[0] = raft.transferLeadership(to));
        return outcome[0];
    }

    @Test
    void targetIsElectedImmediately() {
        TestCluster cluster = led();
        assertThat(transfer(cluster, "n1", N3)).isEqualTo(TransferOutcome.STARTED);
        assertThat(cluster.network)
                .containsExactly(new TimeoutNow(N1, N3, 1, TransferCause.REQUESTED));
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n3").term()).isEqualTo(2);
        assertThat(cluster.raft("n1").leader()).isEqualTo(N3);
    }

    @Test
    void defaultTargetIsMostUpToDateFollower() {
        TestCluster cluster = led();
        cluster.lose(m -> m instanceof AppendEntries && m.to().equals(N2));
        cluster.propose("n1", "x");
        cluster.settle();
        assertThat(transfer(cluster, "n1", null)).isEqualTo(TransferOutcome.STARTED);
        assertThat(cluster.take(TimeoutNow.class)).extracting(Message::to).containsExactly(N3);
    }

    @Test
    void defaultTargetExcludesUnresponsiveFollowers() {
        TestCluster cluster = led();
        cluster.lose(m -> m.from().equals(N2));
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(transfer(cluster, "n1", null)).isEqualTo(TransferOutcome.STARTED);
        assertThat(cluster.take(TimeoutNow.class)).extracting(Message::to).containsExactly(N3);
    }

    @Case("S34")
    @Test
    void rejectsInvalidTransfers() {
        TestCluster cluster = led();
        assertThat(transfer(cluster, "n2", N3)).isEqualTo(TransferOutcome.NOT_LEADER);
        assertThat(transfer(cluster, "n1", N1)).isEqualTo(TransferOutcome.ALREADY_LEADER);
        assertThat(transfer(cluster, "n1", TestCluster.id("n9")))
                .isEqualTo(TransferOutcome.NOT_A_VOTER);
        assertThat(cluster.network).isEmpty();
        assertThat(cluster.raft("n1").canPropose()).isTrue();
        TestCluster alone = TestCluster.of(1);
        alone.elect("n1");
        assertThat(transfer(alone, "n1", null)).isEqualTo(TransferOutcome.NO_SUCCESSOR);
    }

    @Case("S34")
    @Test
    void laggingTargetCatchesUpFirst() {
        TestCluster cluster = led();
        cluster.lose(m -> m instanceof AppendEntries && m.to().equals(N3));
        cluster.propose("n1", "x");
        cluster.settle();
        assertThat(transfer(cluster, "n1", N3)).isEqualTo(TransferOutcome.STARTED);
        assertThat(cluster.take(TimeoutNow.class)).isEmpty();
        cluster.heal();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n3").commit()).isEqualTo(4);
    }

    @Case("S34")
    @Test
    void transferBlocksProposalsAndOtherTransfers() {
        TestCluster cluster = led();
        transfer(cluster, "n1", N3);
        assertThat(cluster.raft("n1").canPropose()).isFalse();
        assertThat(transfer(cluster, "n1", N2)).isEqualTo(TransferOutcome.IN_PROGRESS);
    }

    @Case("S34")
    @Test
    void transferToDeadTargetTimesOut() {
        TestCluster cluster = led();
        cluster.crash("n3");
        cluster.elapse(TestCluster.HEARTBEAT / 3);
        transfer(cluster, "n1", N3);
        cluster.elapse(TestCluster.ELECTION_TIMEOUT - 1);
        assertThat(cluster.raft("n1").canPropose()).isFalse();
        cluster.elapse(1);
        assertThat(cluster.raft("n1").canPropose()).isTrue();
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
        cluster.propose("n1", "x");
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(3);
    }

    @Test
    void resendsLostTimeoutNow() {
        TestCluster cluster = led();
        transfer(cluster, "n1", N3);
        cluster.network.clear();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.leader()).isEqualTo("n3");
    }

    @Test
    void ignoresTimeoutNowFromStaleTerm() {
        TestCluster cluster = led();
        cluster.step(timeoutNow(N1, N2, 0));
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
    }

    @Test
    void targetWithOutdatedLogIsNotElected() {
        TestCluster cluster = led();
        cluster.lose(m -> m instanceof AppendEntries && m.to().equals(N3));
        cluster.propose("n1", "x");
        cluster.settle();
        cluster.heal();
        cluster.step(timeoutNow(N1, N3, 1));
        cluster.settle();
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.CANDIDATE);
        cluster.elapse(4 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isIn("n1", "n2");
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().commit()).isEqualTo(4));
    }

    @Test
    void readsContinueDuringTransfer() {
        TestCluster cluster = led();
        cluster.crash("n3");
        transfer(cluster, "n1", N3);
        long read = cluster.read("n1");
        cluster.settle();
        assertThat(cluster.answer("n1", read)).isEqualTo(new Ready.ReadGrant(read, 2L));
    }

    @Test
    void timeoutNowWaitsUntilTargetsLogIsDurable() {
        TestCluster cluster = led();
        cluster.at("n3").disk.stalled = true;
        cluster.propose("n1", "x");
        transfer(cluster, "n1", N3);
        cluster.settle();
        assertThat(cluster.raft("n3").lastIndex()).isEqualTo(3);
        assertThat(cluster.leader()).isEqualTo("n1");
        cluster.step(reply("n3", "n1", 1, 3));
        assertThat(cluster.take(TimeoutNow.class)).hasSize(1);
    }
}
