package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.Messages.preVote;
import static io.raftd.raft.Messages.reply;
import static io.raftd.raft.Messages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.Message.LogEnd;
import io.raftd.raft.model.Message.LogLost;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a replica recovers after it has lost its log but kept its term and vote. It must
 * neither vote nor campaign until it has rebuilt the log from the leader.
 */
class RebuildingTest {
    private static final ReplicaId N1 = TestCluster.id("n1");
    private static final ReplicaId N2 = TestCluster.id("n2");
    private static final ReplicaId N3 = TestCluster.id("n3");

    private final TestCluster cluster = TestCluster.of(3);

    /** Elects n1 and commits five entries on all nodes. */
    private void led() {
        cluster.elect("n1");
        cluster.propose("n1", "a", "b", "c");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").commit()).isEqualTo(5);
    }

    /**
     * Discards n3's log and delivers a heartbeat to n3. The replies from n3 stay in the network
     * queue.
     */
    private void lost() {
        led();
        cluster.rebuild("n3");
        cluster.tick("n1");
        cluster.network.removeIf(m -> m.to().equals(N2));
        deliver(AppendEntries.class);
        cluster.persist("n3");
    }

    private <M extends Message> void deliver(Class<M> type) {
        cluster.take(type).forEach(cluster::step);
    }

    private boolean isRebuilding() {
        return cluster.raft("n3").isRebuilding();
    }

    @Case("S43")
    @Test
    void rebuildsLogAndVotesAgain() {
        led();
        cluster.rebuild("n3");
        assertThat(isRebuilding()).isTrue();
        assertThat(cluster.raft("n3").lastIndex()).isZero();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(isRebuilding()).isFalse();
        assertThat(cluster.at("n3").disk.isRebuilding()).isFalse();
        assertThat(cluster.at("n3").disk.log()).isEqualTo(cluster.at("n1").disk.log());
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
        cluster.crash("n1");
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isIn("n2", "n3");
    }

    @Test
    void doesNotCampaignWhileRebuilding() {
        lost();
        cluster.step(append("n1", "n3", 1, 0, cluster.at("n1").disk.log(), 5));
        cluster.persist("n3");
        assertThat(cluster.raft("n3").configuration().isVoter(N3)).isTrue();
        cluster.crash("n1");
        cluster.crash("n2");
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
    }

    /** The replica does not even repeat the vote that it granted before losing its log. */
    @Test
    void refusesVotesWhileRebuilding() {
        led();
        assertThat(cluster.raft("n3").vote()).isEqualTo(N1);
        cluster.rebuild("n3");
        cluster.step(requestVote("n1", "n3", 1, cluster.log(1, 1)));
        cluster.step(requestVote("n2", "n3", 2, cluster.log(1, 1)));
        assertThat(cluster.take(VoteReply.class))
                .extracting(VoteReply::reason)
                .containsExactly(VoteReason.REBUILDING, VoteReason.REBUILDING);
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
    }

    @Test
    void refusesPreVotesWhileRebuilding() {
        led();
        cluster.rebuild("n3");
        cluster.skip(2 * TestCluster.ELECTION_TIMEOUT);
        cluster.step(preVote("n2", "n3", 2, cluster.log(1, 1)));
        assertThat(cluster.take(PreVoteReply.class))
                .extracting(PreVoteReply::reason)
                .containsExactly(VoteReason.REBUILDING);
    }

    @Test
    void ignoresTimeoutNowWhileRebuilding() {
        lost();
        cluster.step(append("n1", "n3", 1, 0, cluster.at("n1").disk.log(), 5));
        cluster.persist("n3");
        assertThat(cluster.raft("n3").configuration().isVoter(N3)).isTrue();
        cluster.step(timeoutNow(N1, N3, 1));
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
    }

    /**
     * The leader does not transfer leadership to n3, even though n3 is the only follower that
     * responds.
     */
    @Test
    void rebuildingReplicaIsNotChosenAsSuccessor() {
        lost();
        cluster.lose(m -> m.from().equals(N2) || m instanceof AppendEntries a && hasEntries(a));
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(isRebuilding()).isTrue();
        TransferOutcome[] outcome = new TransferOutcome[1];
        cluster.turn("n1", raft -> outcome[0] = raft.transferLeadership(null));
        assertThat(outcome[0]).isEqualTo(TransferOutcome.NO_SUCCESSOR);
        cluster.heal();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        cluster.turn("n1", raft -> outcome[0] = raft.transferLeadership(N3));
        assertThat(outcome[0]).isEqualTo(TransferOutcome.STARTED);
    }

    @Test
    void reportsLossToEachLeaderUntilAnswered() {
        lost();
        LogLost first = cluster.take(LogLost.class).get(0);
        assertThat(first).isEqualTo(new LogLost(N3, N1, 1, first.nonce()));
        cluster.network.clear();
        cluster.step(append("n1", "n3", 1, 5, 5, cluster.at("n1").disk.log(), 5));
        assertThat(cluster.take(LogLost.class)).isEmpty();
        cluster.skip(TestCluster.HEARTBEAT);
        cluster.step(append("n1", "n3", 1, 5, 5, cluster.at("n1").disk.log(), 5));
        assertThat(cluster.take(LogLost.class)).containsExactly(first);
        cluster.step(new LogEnd(N1, N3, 1, first.nonce(), 5));
        cluster.skip(TestCluster.HEARTBEAT);
        cluster.step(append("n1", "n3", 1, 5, 5, cluster.at("n1").disk.log(), 5));
        assertThat(cluster.take(LogLost.class)).isEmpty();
        cluster.step(append("n2", "n3", 2, 5, 5, cluster.at("n1").disk.log(), 5));
        cluster.persist("n3");
        assertThat(cluster.take(LogLost.class))
                .containsExactly(new LogLost(N3, N2, 2, first.nonce()));
    }

    /**
     * Rebuilding the log only up to the commit index is not enough. Here n3 acknowledges entry 6
     * and then loses its log. The acknowledgement arrives late, so n1 commits an entry that n3 no
     * longer has.
     */
    @Test
    void rebuildMustReachLeadersLastIndex() {
        led();
        cluster.isolate("n2");
        cluster.propose("n1", "d");
        deliver(AppendEntries.class);
        cluster.persist("n3");
        AppendReply late = cluster.take(AppendReply.class).get(0);
        assertThat(late.match()).isEqualTo(6);
        cluster.rebuild("n3");
        cluster.lose(m -> m.to().equals(N2) || m instanceof AppendEntries a && hasEntries(a));
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        cluster.step(append("n1", "n3", 1, 0, 5, cluster.at("n1").disk.log(), 5));
        cluster.persist("n3");
        assertThat(cluster.raft("n3").commit()).isEqualTo(5);
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(5);
        assertThat(isRebuilding()).isTrue();
        cluster.persist("n1");
        cluster.step(late);
        assertThat(cluster.raft("n1").commit()).isEqualTo(6);
        cluster.heal();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(6);
        assertThat(isRebuilding()).isFalse();
    }

    private static boolean hasEntries(AppendEntries m) {
        return !m.entries().isEmpty();
    }

    @Test
    void ignoresLogEndWithWrongNonceTermOrSender() {
        lost();
        LogLost asked = cluster.take(LogLost.class).get(0);
        TermLog all = cluster.at("n1").disk.log();
        cluster.step(append("n1", "n3", 1, 0, all, 5));
        cluster.persist("n3");
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(5);
        cluster.step(new LogEnd(N1, N3, 1, asked.nonce() + 1, 0));
        cluster.step(new LogEnd(N1, N3, 0, asked.nonce(), 0));
        cluster.step(new LogEnd(N2, N3, 1, asked.nonce(), 0));
        cluster.persist("n3");
        assertThat(isRebuilding()).isTrue();
        cluster.step(new LogEnd(N1, N3, 1, asked.nonce(), 5));
        cluster.persist("n3");
        assertThat(isRebuilding()).isFalse();
    }

    /** The new leader may have entries that the previous leader never had. */
    @Test
    void leaderChangeDiscardsTargetIndex() {
        lost();
        LogLost asked = cluster.take(LogLost.class).get(0);
        cluster.step(new LogEnd(N1, N3, 1, asked.nonce(), 5));
        TermLog all = cluster.at("n1").disk.log();
        cluster.step(append("n2", "n3", 2, 0, all.and(2), 5));
        cluster.persist("n3");
        cluster.persist("n3");
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(6);
        assertThat(isRebuilding()).isTrue();
        cluster.step(new LogEnd(N2, N3, 2, asked.nonce(), 6));
        cluster.persist("n3");
        assertThat(isRebuilding()).isFalse();
    }

    @Test
    void votesOnlyAfterCompletionIsDurable() {
        lost();
        LogLost asked = cluster.take(LogLost.class).get(0);
        TermLog all = cluster.at("n1").disk.log();
        cluster.step(append("n1", "n3", 1, 0, all, 5));
        cluster.persist("n3");
        cluster.step(new LogEnd(N1, N3, 1, asked.nonce(), 5));
        cluster.skip(2 * TestCluster.ELECTION_TIMEOUT);
        cluster.step(requestVote("n2", "n3", 2, all));
        assertThat(cluster.take(VoteReply.class))
                .extracting(VoteReply::reason)
                .containsExactly(VoteReason.REBUILDING);
        cluster.persist("n3");
        cluster.step(requestVote("n2", "n3", 2, all));
        cluster.persist("n3");
        assertThat(cluster.take(VoteReply.class))
                .extracting(VoteReply::reason)
                .containsExactly(VoteReason.GRANTED);
    }

    @Test
    void recordsCompletionOnlyAfterEntriesAreDurable() {
        lost();
        LogLost asked = cluster.take(LogLost.class).get(0);
        cluster.step(new LogEnd(N1, N3, 1, asked.nonce(), 5));
        Ready ready =
                cluster.step(append("n1", "n3", 1, 0, cluster.at("n1").disk.log(), 5));
        assertThat(ready.write()).isNotNull();
        assertThat(ready.write().rebuilding()).isNotEqualTo(false);
        cluster.at("n3").disk.begin();
        Ready durable = cluster.turn("n3", cluster.at("n3").disk.end());
        assertThat(durable.write()).isNotNull();
        assertThat(durable.write().rebuilding()).isFalse();
    }

    @Test
    void leaderLowersMatchIndexOnlyForRebuildingReplica() {
        lost();
        assertThat(match()).isEqualTo(5);
        AppendRejected refusal = cluster.take(AppendRejected.class).get(0);
        assertThat(refusal).isEqualTo(new AppendRejected(N3, N1, 1, 5, 0, 0, 0, true));
        cluster.step(new AppendRejected(N3, N1, 1, 5, 0, 0, 0));
        assertThat(match()).isEqualTo(5);
        cluster.step(refusal);
        assertThat(match()).isZero();
        assertThat(cluster.take(AppendEntries.class))
                .extracting(AppendEntries::prevIndex)
                .containsExactly(0L);
    }

    /**
     * Before losing its log, n3 sent an acknowledgement. That message may reach the leader late,
     * when n3 is already rejecting AppendEntries requests.
     */
    @Test
    void rebuildsDespiteDelayedAcknowledgement() {
        lost();
        cluster.network.clear();
        cluster.step(reply("n3", "n1", 1, 5));
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(match()).isEqualTo(5);
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(5);
        assertThat(isRebuilding()).isFalse();
    }

    private long match() {
        return cluster.raft("n1").peers().stream()
                .filter(p -> p.replica().equals(N3))
                .findFirst()
                .orElseThrow()
                .match();
    }

    @Test
    void rebuildsFromSnapshotIfLeaderHasCompacted() {
        Settings kept = new Settings(
                TestCluster.SETTINGS.electionTimeout(),
                TestCluster.SETTINGS.heartbeat(),
                1 << 20,
                1 << 20,
                1 << 20,
                1 << 20,
                64,
                0);
        TestCluster cluster = new TestCluster(kept, "n1", "n2", "n3");
        cluster.elect("n1");
        cluster.propose("n1", "a", "b", "c");
        cluster.elapse(TestCluster.HEARTBEAT);
        for (String node : List.of("n1", "n2")) {
            cluster.takeSnapshot(node);
        }
        cluster.propose("n1", "d");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").firstIndex()).isGreaterThan(1);
        boolean[] sent = new boolean[1];
        cluster.rebuild("n3");
        cluster.lose(m -> {
            sent[0] |= m instanceof InstallSnapshot;
            return false;
        });
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(sent[0]).isTrue();
        assertThat(cluster.raft("n3").isRebuilding()).isFalse();
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    @Test
    void rebuildStartsFromLocalSnapshot() {
        led();
        cluster.takeSnapshot("n3");
        cluster.propose("n1", "d");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.rebuild("n3");
        assertThat(cluster.raft("n3").commit()).isEqualTo(5);
        assertThat(cluster.raft("n3").lastIndex()).isEqualTo(5);
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").lastIndex()).isEqualTo(6);
        assertThat(isRebuilding()).isFalse();
    }

    @Test
    void rebuildRestartsAfterCrash() {
        lost();
        LogLost first = cluster.take(LogLost.class).get(0);
        cluster.step(new LogEnd(N1, N3, 1, first.nonce(), 5));
        cluster.crash("n3");
        cluster.start("n3");
        assertThat(isRebuilding()).isTrue();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(isRebuilding()).isFalse();
        cluster.crash("n3");
        cluster.start("n3");
        assertThat(isRebuilding()).isFalse();
    }
}
