package io.raftd.raft;

import static io.raftd.raft.Messages.preVote;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the pre-vote phase (Raft dissertation 9.6). Before a node increments its term, it asks the
 * other voters whether they would vote for it.
 */
class PreVoteTest {
    private static final long ET = TestCluster.ELECTION_TIMEOUT;
    private static final ReplicaId N1 = TestCluster.id("n1");

    private static TestCluster preCandidacy(int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.skip(ET);
        cluster.turn("n1", raft -> {});
        return cluster;
    }

    private static PreVoteReply answer(String from, long campaign, VoteReason reason) {
        return new PreVoteReply(TestCluster.id(from), N1, 0, campaign, reason);
    }

    @Test
    void preVoteWritesNothing() {
        TestCluster cluster = TestCluster.of(3);
        cluster.skip(ET);
        assertThat(cluster.turn("n1", raft -> {}).write()).isNull();
        assertThat(cluster.raft("n1").term()).isZero();
        assertThat(cluster.take(PreVote.class))
                .containsExactly(
                        preVote("n1", "n2", 1, cluster.log()),
                        preVote("n1", "n3", 1, cluster.log()));
    }

    /** Returns a cluster in which n1 is isolated, and n2 and n3 have both requested pre-votes. */
    private static TestCluster twoThatAskAtOnce() {
        TestCluster cluster = TestCluster.of(3);
        cluster.lose(m -> m.from().equals(N1) || m.to().equals(N1));
        cluster.skip(2 * ET);
        cluster.turn("n2", raft -> {});
        cluster.turn("n3", raft -> {});
        return cluster;
    }

    /**
     * Without a tie-break, n2 and n3 would split the vote and wait for another election timeout.
     */
    @Test
    void higherIdWinsTieBetweenPreCandidates() {
        TestCluster cluster = twoThatAskAtOnce();
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
        assertThat(cluster.raft("n2").leader()).isEqualTo(TestCluster.id("n3"));
    }

    @Test
    void newerLogWinsTieBetweenPreCandidates() {
        TestCluster cluster = TestCluster.of("n1: 1", "n2: 1", "n3");
        cluster.skip(2 * ET);
        cluster.turn("n2", raft -> {});
        cluster.turn("n3", raft -> {});
        List<PreVote> asked = cluster.take(PreVote.class);
        asked.stream().filter(m -> m.to().equals(TestCluster.id("n3"))).forEach(cluster::step);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.FOLLOWER);
        asked.stream().filter(m -> m.to().equals(TestCluster.id("n2"))).forEach(cluster::step);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.PRECANDIDATE);
    }

    /**
     * n2 gives up its campaign in favour of n3, but then the messages of n3's campaign are lost.
     */
    @Test
    void preCandidateRetriesSoonAfterYielding() {
        TestCluster cluster = twoThatAskAtOnce();
        cluster.take(PreVote.class, m -> m.to().equals(TestCluster.id("n2")))
                .forEach(cluster::step);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        cluster.network.clear();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.leader()).isEqualTo("n2");
    }

    @Case("S5")
    @Test
    void majorityOfPreVotesStartsElection() {
        TestCluster cluster = preCandidacy(5);
        cluster.step(answer("n2", 1, VoteReason.GRANTED));
        cluster.step(answer("n2", 1, VoteReason.GRANTED));
        cluster.step(answer("n9", 1, VoteReason.GRANTED));
        cluster.step(answer("n4", 1, VoteReason.LEADER_ALIVE));
        cluster.step(answer("n5", 0, VoteReason.GRANTED));
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.PRECANDIDATE);
        cluster.step(answer("n3", 1, VoteReason.GRANTED));
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.CANDIDATE);
        cluster.persist("n1");
        assertThat(cluster.take(RequestVote.class))
                .hasSize(4)
                .allMatch(m -> m.term() == 1 && !m.transfer());
    }

    @Case("S6")
    @Test
    void preVoteIsNotBinding() {
        TestCluster cluster = TestCluster.of(3);
        cluster.skip(ET);
        cluster.step(preVote("n2", "n1", 1, cluster.log()));
        cluster.step(preVote("n3", "n1", 1, cluster.log()));
        assertThat(cluster.take(PreVoteReply.class))
                .extracting(PreVoteReply::reason)
                .containsExactly(VoteReason.GRANTED, VoteReason.GRANTED);
        assertThat(cluster.raft("n1").vote()).isNull();
    }

    @Case("S6")
    @Test
    void refusesPreVoteWhileLeaderIsAlive() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        for (TermLog log : List.of(cluster.log(), cluster.log(1), cluster.log(1, 1))) {
            cluster.step(preVote("n3", "n2", 2, log));
            cluster.step(preVote("n3", "n1", 2, log));
            assertThat(cluster.take(PreVoteReply.class))
                    .extracting(PreVoteReply::reason)
                    .containsExactly(VoteReason.LEADER_ALIVE, VoteReason.LEADER_ALIVE);
        }
    }

    @Case("S6")
    @Test
    void refusesPreVoteForOutdatedLog() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        cluster.skip(ET);
        cluster.step(preVote("n3", "n2", 2, cluster.log()));
        cluster.step(preVote("n3", "n2", 2, cluster.log(1)));
        assertThat(cluster.take(PreVoteReply.class))
                .extracting(PreVoteReply::reason)
                .containsExactly(VoteReason.LOG_BEHIND, VoteReason.GRANTED);
    }

    @Test
    void retriesPreVoteAfterTimeout() {
        TestCluster cluster = preCandidacy(3);
        cluster.network.clear();
        cluster.skip(ET);
        cluster.turn("n1", raft -> {});
        assertThat(cluster.take(PreVote.class)).hasSize(2);
        assertThat(cluster.raft("n1").term()).isZero();
    }

    @Case("S6")
    @Test
    void isolatedFollowerRejoinsWithoutElection() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        cluster.isolate("n3");
        for (int i = 0; i < 100; i++) {
            cluster.propose("n1", "x");
            cluster.elapse(ET);
        }
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.PRECANDIDATE);
        cluster.heal();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().term()).isEqualTo(1))
                .allSatisfy(r -> assertThat(r.raft().leader()).isEqualTo(N1))
                .allSatisfy(r -> assertThat(r.applied).hasSize(102));
    }

    @Case("S6")
    @Test
    void electsLeaderWhenIsolatedFollowerReturnsAfterLeaderCrash() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        cluster.isolate("n3");
        cluster.elapse(10 * ET);
        cluster.crash("n1");
        cluster.heal();
        cluster.elapse(4 * ET);
        assertThat(cluster.leader()).isIn("n2", "n3");
    }

    @Case("S10")
    @Test
    void aPreCandidateOfAnOldTermDoesNotPreventAnElection() {
        TestCluster cluster = TestCluster.of("n1@3: 1 3", "n2@3: 1 3", "n3@1: 1");
        cluster.isolate("n3");
        cluster.elect("n2");
        cluster.elapse(5 * ET);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.PRECANDIDATE);
        cluster.crash("n2");
        cluster.heal();
        cluster.elapse(10 * ET);
        assertThat(cluster.leader()).isEqualTo("n1");
    }

    /** Only n3 has a log recent enough to win, but n3 must first learn the current term. */
    @Case("S10")
    @Test
    void preCandidateWithStaleTermAndBestLogIsElected() {
        TestCluster cluster = TestCluster.of("n1@3: 1", "n2@3: 1", "n3@1: 1 1");
        cluster.crash("n2");
        cluster.isolate("n3");
        cluster.elapse(5 * ET);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.PRECANDIDATE);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.PRECANDIDATE);
        assertThat(cluster.raft("n3").term()).isEqualTo(1);
        cluster.heal();
        cluster.elapse(10 * ET);
        assertThat(cluster.leader()).isEqualTo("n3");
        assertThat(cluster.raft("n1").term()).isEqualTo(4);
    }

    @Test
    void preCandidateLearnsTermFromRefusal() {
        TestCluster cluster = TestCluster.of("n1@0", "n2@7", "n3@7");
        cluster.skip(ET);
        cluster.turn("n1", raft -> {});
        cluster.settle();
        assertThat(cluster.raft("n1").term()).isEqualTo(7);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
    }
}
