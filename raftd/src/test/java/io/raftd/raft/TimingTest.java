package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.PlainMessages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests leader stability, failover and cluster time under partitions and pauses (Raft paper 5.6,
 * dissertation 4.2.3 and 6.2). Cluster time is the clock that leaders record in log entries.
 */
class TimingTest {
    private static final long ET = TestCluster.ELECTION_TIMEOUT;

    private static boolean isLink(Message m, String a, String b) {
        return Set.of(a, b).equals(Set.of(m.from().node(), m.to().node()));
    }

    private static TestCluster led(String leader, int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.elect(leader);
        cluster.elapse(TestCluster.HEARTBEAT);
        return cluster;
    }

    private static void writes(TestCluster cluster, String leader) {
        long index = cluster.propose(leader, "x");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft(leader).commit()).isEqualTo(index);
    }

    @Test
    void healthyLeaderKeepsLeadership() {
        TestCluster cluster = led("n2", 3);
        cluster.elapse(1000 * ET);
        assertThat(cluster.leader()).isEqualTo("n2");
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
    }

    @Test
    void idleClusterSendsOnlyHeartbeatsAndReplies() {
        TestCluster cluster = led("n1", 3);
        int[] sent = new int[1];
        cluster.lose(m -> {
            sent[0]++;
            return false;
        });
        cluster.elapse(10 * TestCluster.HEARTBEAT);
        assertThat(sent[0]).isEqualTo(40);
    }

    @Test
    void aCrashedLeaderIsReplacedWithinTwoTimeouts() {
        TestCluster cluster = led("n1", 3);
        cluster.crash("n1");
        cluster.elapse(2 * ET);
        assertThat(cluster.leader()).isEqualTo("n2");
        cluster.start("n1");
        cluster.elapse(ET);
        assertThat(cluster.raft("n1").leader()).isEqualTo(TestCluster.id("n2"));
    }

    @Case("S8")
    @Test
    void leaderStepsDownWithoutQuorum() {
        TestCluster cluster = led("n1", 5);
        cluster.lose(m -> Set.of("n2", "n3", "n4").contains(m.from().node()));
        cluster.elapse(ET - 1);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.LEADER);
        cluster.elapse(TestCluster.HEARTBEAT + 1);
        assertThat(cluster.raft("n1").roleName()).isNotEqualTo(RoleName.LEADER);
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
    }

    @Test
    void leaderStaysWithMinimalQuorum() {
        TestCluster cluster = led("n1", 5);
        cluster.lose(m -> Set.of("n2", "n3").contains(m.from().node()));
        cluster.elapse(10 * ET);
        assertThat(cluster.leader()).isEqualTo("n1");
    }

    /** Another leader may have been elected during the pause. */
    @Test
    void aPausedLeaderStepsDownBeforeItDoesAnythingElse() {
        TestCluster cluster = led("n1", 3);
        cluster.skip(ET);
        cluster.turn("n1", raft -> assertThat(raft.canPropose()).isFalse());
        assertThat(cluster.network).noneMatch(m -> m instanceof AppendEntries);
    }

    /** The answers to one turn's heartbeats can arrive just too late for the next turn. */
    @Test
    void busyLeaderHandlesQueuedAnswersBeforeSteppingDown() {
        TestCluster cluster = led("n1", 3);
        cluster.skip(ET * 3 / 5);
        cluster.turn("n1", raft -> {});
        cluster.take(AppendEntries.class).forEach(cluster::step);
        List<AppendReply> answers = cluster.take(AppendReply.class);
        cluster.skip(ET * 3 / 5);
        cluster.turn("n1", raft -> answers.forEach(raft::step));
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.LEADER);
    }

    @Test
    void busyLeaderWithoutAnswersStepsDownBeforeItSends() {
        TestCluster cluster = led("n1", 3);
        cluster.skip(ET * 3 / 5);
        cluster.turn("n1", raft -> {});
        cluster.network.clear();
        cluster.skip(ET * 3 / 5);
        cluster.turn("n1", raft -> {});
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.network).isEmpty();
    }

    @Test
    void pausedFollowerHandlesQueuedMessagesBeforeTimingOut() {
        TestCluster cluster = led("n1", 3);
        cluster.skip(5 * ET);
        AppendEntries waiting = append("n1", "n2", 1, 2, cluster.at("n1").disk.log(), 2);
        cluster.step(waiting);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n2").leader()).isEqualTo(TestCluster.id("n1"));
    }

    /** An isolated candidate cannot depose a leader that the others still hear from (4.2.3). */
    @Case("S7")
    @Test
    void refusesVotesWhileLeaderIsAlive() {
        TestCluster cluster = led("n1", 3);
        cluster.step(requestVote(TestCluster.id("n3"), TestCluster.id("n2"), 9, 9, 9, false));
        cluster.step(requestVote(TestCluster.id("n3"), TestCluster.id("n1"), 9, 9, 9, false));
        assertThat(cluster.take(VoteReply.class))
                .extracting(VoteReply::reason)
                .containsExactly(VoteReason.LEADER_ALIVE, VoteReason.LEADER_ALIVE);
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
        cluster.skip(ET);
        cluster.step(requestVote(TestCluster.id("n3"), TestCluster.id("n2"), 9, 9, 9, false));
        assertThat(cluster.raft("n2").term()).isEqualTo(9);
    }

    /**
     * First breaks the link between the followers, and then instead a link between leader and
     * follower.
     */
    @Case("S7")
    @Test
    void leaderSurvivesOneBrokenLink() {
        TestCluster cluster = led("n3", 3);
        cluster.lose(m -> isLink(m, "n1", "n2"));
        cluster.elapse(100 * ET);
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
        cluster.lose(m -> isLink(m, "n1", "n3"));
        cluster.elapse(1000 * ET);
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
        writes(cluster, "n3");
    }

    @Case("S7")
    @Test
    void partlyConnectedFollowerDoesNotDisruptLeader() {
        TestCluster cluster = led("n3", 5);
        cluster.lose(m -> m.from().node().equals("n4") && !m.to().node().equals("n2")
                || m.to().node().equals("n4") && !m.from().node().equals("n2")
                || m.from().node().equals("n5") && !m.to().node().equals("n3")
                || m.to().node().equals("n5") && !m.from().node().equals("n3"));
        cluster.elapse(1000 * ET);
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
        writes(cluster, "n3");
    }

    /** Only the links to and from n2 work, so only n2 can reach a quorum. */
    @Case("S7")
    @Test
    void centreOfStarTopologyBecomesLeader() {
        TestCluster cluster = led("n1", 5);
        cluster.lose(m -> !m.from().node().equals("n2") && !m.to().node().equals("n2"));
        cluster.elapse(2 * ET);
        assertThat(cluster.raft("n1").roleName()).isNotEqualTo(RoleName.LEADER);
        cluster.elapse(18 * ET);
        assertThat(cluster.leader()).isEqualTo("n2");
        long term = cluster.raft("n2").term();
        cluster.elapse(100 * ET);
        assertThat(cluster.leader()).isEqualTo("n2");
        assertThat(cluster.raft("n2").term()).isEqualTo(term);
        writes(cluster, "n2");
    }

    @Case("S11")
    @Test
    void aFollowerThatOnlyReceivesRaisesNoTerm() {
        TestCluster cluster = led("n1", 3);
        cluster.lose(m -> m.from().node().equals("n3"));
        cluster.elapse(100 * ET);
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().term()).isEqualTo(1));
        writes(cluster, "n1");
    }

    @Case("S11")
    @Test
    void aFollowerThatOnlySendsDoesNotDisturbTheLeader() {
        TestCluster cluster = led("n1", 3);
        cluster.lose(m -> m.to().node().equals("n3"));
        cluster.elapse(100 * ET);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().term()).isEqualTo(1));
        writes(cluster, "n1");
    }

    @Case("S11")
    @Test
    void aLeaderThatOnlySendsStepsDownAndIsReplaced() {
        TestCluster cluster = led("n1", 3);
        cluster.lose(m -> m.to().node().equals("n1"));
        cluster.elapse(2 * ET);
        assertThat(cluster.raft("n1").roleName()).isNotEqualTo(RoleName.LEADER);
        cluster.elapse(2 * ET);
        String leader = cluster.leader();
        assertThat(leader).isNotNull().isNotEqualTo("n1");
        writes(cluster, leader);
    }

    /**
     * n3 returns with a higher term, so it rejects the leader. The other nodes deny it their votes
     * while that leader is alive. This standoff must not keep n3 out forever.
     */
    @Case("S9")
    @Test
    void memberWithHigherTermRejoins() {
        TestCluster cluster = TestCluster.of("n1@1", "n2@1", "n3@5");
        cluster.isolate("n3");
        cluster.elect("n1");
        cluster.elapse(ET);
        cluster.heal();
        cluster.elapse(10 * ET);
        String leader = cluster.leader();
        assertThat(leader).isNotNull();
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().leader()).isEqualTo(TestCluster.id(leader)))
                .allSatisfy(r -> assertThat(r.raft().term()).isEqualTo(6));
        writes(cluster, leader);
    }

    /** The vote is split at first, but each candidate retries after a new random timeout. */
    @Test
    void simultaneousCandidatesEventuallyElectLeader() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            TestCluster cluster = new TestCluster(
                    TestCluster.SETTINGS, List.of("n1", "n2", "n3", "n4"), i -> random::nextLong);
            for (String node : List.of("n1", "n2", "n3", "n4")) {
                cluster.turn(node, raft -> raft.step(timeoutNow(raft.self(), raft.self(), 0)));
            }
            cluster.elapse(10 * ET);
            assertThat(cluster.leader()).isNotNull();
        }
    }

    @Test
    void clusterTimeContinuesAcrossLeaderChange() {
        TestCluster cluster = led("n1", 3);
        cluster.elapse(5 * ET);
        long time = cluster.raft("n1").clusterTimeMs();
        assertThat(time).isEqualTo(5 * ET + TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n2").clusterTimeMs()).isEqualTo(time);
        cluster.crash("n1");
        cluster.elapse(2 * ET);
        assertThat(cluster.leader()).isEqualTo("n2");
        long index = cluster.propose("n2", "x");
        cluster.settle();
        List<Entry> own = cluster.at("n2").disk.log().slice(index - 1, index);
        assertThat(own.get(0).clusterTimeMs()).isEqualTo(time + ET);
        assertThat(own.get(1).clusterTimeMs()).isBetween(time + ET + 1, time + 2 * ET);
    }

    /**
     * After the partition, cluster time advances for at most two election timeouts. The leader
     * steps down after one timeout, and then extrapolates the time for one more timeout.
     */
    @Case("S37")
    @Test
    void clusterTimeStopsWithoutLeader() {
        TestCluster cluster = led("n1", 3);
        long time = cluster.raft("n1").clusterTimeMs();
        cluster.lose(m -> true);
        cluster.elapse(100 * ET);
        assertThat(cluster.replicas())
                .allSatisfy(r ->
                        assertThat(r.raft().clusterTimeMs()).isBetween(time + ET, time + 2 * ET));
        cluster.heal();
        cluster.elapse(4 * ET);
        assertThat(cluster.leader()).isNotNull();
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().clusterTimeMs())
                        .isBetween(time + 2 * ET, time + 6 * ET));
    }

    @Case("S37")
    @Test
    void noClusterTimePassesWhileTheLeaderIsSuspended() {
        TestCluster cluster = led("n1", 3);
        long time = cluster.raft("n1").clusterTimeMs();
        cluster.skip(100 * ET);
        cluster.elapse(4 * ET);
        assertThat(cluster.leader()).isNotNull();
        assertThat(cluster.replicas())
                .allSatisfy(r ->
                        assertThat(r.raft().clusterTimeMs()).isBetween(time + ET, time + 6 * ET));
    }
}
