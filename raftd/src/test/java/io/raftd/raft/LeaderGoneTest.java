package io.raftd.raft;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests fast failover. A follower treats the leader as gone if their TCP connection is reset and
 * reconnecting fails with "connection refused". The follower then campaigns before its election
 * timeout.
 */
class LeaderGoneTest {
    private static final ReplicaId N1 = TestCluster.id("n1");
    private static final long SOON = 2 * TestCluster.HEARTBEAT;

    private final TestCluster cluster = TestCluster.of(3);

    @BeforeEach
    void n1Leads() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
    }

    private void gone(String at, ReplicaId peer) {
        cluster.turn(at, raft -> raft.gone(peer));
    }

    @Test
    void electsNewLeaderWellBeforeElectionTimeout() {
        List<ElectionResult> results = new ArrayList<>();
        cluster.onTurn = (replica, ready) -> ready.events().forEach(e -> {
            if (e instanceof Event.LeaderElected elected) {
                results.add(elected.result());
            }
        });
        cluster.crash("n1");
        gone("n2", N1);
        gone("n3", N1);
        cluster.elapse(SOON);
        assertThat(requireNonNull(cluster.leader())).isIn("n2", "n3");
        assertThat(cluster.raft("n2").term()).isEqualTo(2);
        assertThat(results).singleElement().satisfies(r -> {
            assertThat(r.hearing().leader()).isEqualTo(N1);
            assertThat(r.hearing().gone()).isTrue();
            assertThat(r.hearing().silentMs()).isLessThan(TestCluster.ELECTION_TIMEOUT);
        });
    }

    @Test
    void followerWaitsBrieflyBeforeCampaigning() {
        cluster.crash("n1");
        gone("n2", N1);
        cluster.elapse(TestCluster.HEARTBEAT / 5);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n2").leader()).isNull();
    }

    @Test
    void falseAlarmDoesNotChangeTerm() {
        List<VoteReason> reasons = new ArrayList<>();
        cluster.onTurn = (replica, ready) -> ready.messages().forEach(m -> {
            if (m instanceof PreVoteReply reply) {
                reasons.add(reply.reason());
            }
        });
        cluster.lose(m -> m.from().equals(N1) && m.to().node().equals("n2"));
        gone("n2", N1);
        cluster.elapse(SOON);
        assertThat(reasons).isNotEmpty().containsOnly(VoteReason.LEADER_ALIVE);
        cluster.heal();
        cluster.elapse(5 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(cluster.raft(node).term()).isEqualTo(1);
            assertThat(cluster.raft(node).leader()).isEqualTo(N1);
        }
    }

    @Test
    void refusesPreVotesAfterHearingLeaderAgain() {
        gone("n2", N1);
        cluster.tick("n1");
        cluster.settle();
        assertThat(cluster.raft("n2").leader()).isEqualTo(N1);
        List<VoteReason> reasons = new ArrayList<>();
        cluster.onTurn = (replica, ready) -> ready.messages().forEach(m -> {
            if (m instanceof PreVoteReply reply) {
                reasons.add(reply.reason());
            }
        });
        cluster.step(new Message.PreVote(TestCluster.id("n3"), TestCluster.id("n2"), 2, 9, 1));
        assertThat(reasons).containsExactly(VoteReason.LEADER_ALIVE);
    }

    @Test
    void exitOfFollowerStartsNoElection() {
        cluster.crash("n3");
        gone("n2", TestCluster.id("n3"));
        gone("n1", TestCluster.id("n3"));
        assertThat(cluster.raft("n2").leader()).isEqualTo(N1);
        cluster.elapse(5 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
    }

    @Test
    void earlyCampaignDoesNotClaimATimeout() {
        List<String> reasons = new ArrayList<>();
        cluster.crash("n1");
        gone("n2", N1);
        cluster.onTurn = (replica, ready) -> ready.events().forEach(e -> {
            if (e instanceof Event.RoleChanged changed) {
                reasons.add(changed.reason());
            }
        });
        cluster.elapse(SOON);
        assertThat(reasons).containsExactly("the leader is gone");
    }
}
