package io.raftd.raft;

import static io.raftd.raft.TestCluster.ELECTION_TIMEOUT;
import static io.raftd.raft.TestCluster.HEARTBEAT;
import static io.raftd.raft.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.TimeoutNow;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.VoteReason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a replica that has just started need not wait for its election timeout. */
class FirstElectionTest {
    private static void restart(TestCluster cluster, String node) {
        cluster.crash(node);
        cluster.start(node);
        cluster.turn(node, Raft::campaignIfSoleVoter);
        cluster.settle();
    }

    private static void bootstrap(TestCluster cluster, String... nodes) {
        for (String node : nodes) {
            cluster.turn(node, raft -> raft.bootstrapped(node.equals("n1")));
        }
    }

    @Test
    void soleVoterLeadsAtOnce() {
        TestCluster cluster = TestCluster.of("n1@4: 1 3");
        restart(cluster, "n1");
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").term()).isEqualTo(5);
        assertThat(cluster.raft("n1").commit()).isEqualTo(4);
    }

    @Test
    void soleVoterThatHasLedBeforeLeavesTimeForACall() {
        TestCluster cluster = TestCluster.of(1);
        cluster.elect("n1");
        restart(cluster, "n1");
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        cluster.elapse(2 * ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
    }

    /** n3 misses the election, and so becomes the only voter without having voted. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soleVoterWaitsForTheReadLease(boolean leased) {
        TestCluster cluster = TestCluster.of(3);
        cluster.isolate("n3");
        cluster.elect("n1");
        cluster.heal();
        cluster.lose(TimeoutNow.class::isInstance);
        cluster.elapse(2 * HEARTBEAT);
        if (leased) {
            cluster.lease("n1", new ReadLease(3 * ELECTION_TIMEOUT, 250_000));
            cluster.settle();
        }
        cluster.change("n1", List.of("n3"), List.of("n1", "n2"));
        cluster.elapse(HEARTBEAT);
        restart(cluster, "n3");
        assertThat(cluster.raft("n3").roleName())
                .isEqualTo(leased ? RoleName.FOLLOWER : RoleName.LEADER);
    }

    @Test
    void oneOfSeveralVotersKeepsItsPromise() {
        TestCluster cluster = TestCluster.of("n1: 1", "n2: 1");
        restart(cluster, "n1");
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        cluster.step(new PreVote(id("n2"), id("n1"), 2, 2, 1));
        assertThat(cluster.take(PreVoteReply.class))
                .extracting(PreVoteReply::reason)
                .containsExactly(VoteReason.LEADER_ALIVE);
    }

    @Test
    void firstMemberOfANewClusterLeadsAtOnce() {
        TestCluster cluster = TestCluster.of(3);
        bootstrap(cluster, "n3", "n2", "n1");
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").term()).isOne();
    }

    @Test
    void firstMemberAsksAgainUntilTheOthersAnswer() {
        TestCluster cluster = TestCluster.of(3);
        cluster.isolate("n1");
        bootstrap(cluster, "n1", "n2", "n3");
        cluster.elapse(3 * HEARTBEAT);
        cluster.heal();
        cluster.elapse(2 * HEARTBEAT);
        assertThat(cluster.leader()).isEqualTo("n1");
    }

    @Test
    void firstMemberAsksOftenForOnlyOneElectionTimeout() {
        TestCluster cluster = TestCluster.of(2);
        cluster.isolate("n1");
        bootstrap(cluster, "n1", "n2");
        cluster.elapse(ELECTION_TIMEOUT + 2 * HEARTBEAT);
        List<PreVote> later = new ArrayList<>();
        cluster.lose(m ->
                m instanceof PreVote asked && m.from().equals(id("n1")) ? later.add(asked) : true);
        cluster.elapse(3 * ELECTION_TIMEOUT);
        assertThat(later).hasSizeBetween(1, 3);
    }
}
