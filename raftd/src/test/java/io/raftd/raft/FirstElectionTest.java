package io.raftd.raft;

import static io.raftd.raft.TestCluster.ELECTION_TIMEOUT;
import static io.raftd.raft.TestCluster.HEARTBEAT;
import static io.raftd.raft.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.PreVote;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a replica that has just started need not wait for its election timeout. */
class FirstElectionTest {
    private static void bootstrap(TestCluster cluster, String... nodes) {
        for (String node : nodes) {
            cluster.turn(node, raft -> raft.bootstrapped(node.equals("n1")));
        }
    }

    /**
     * Its directory may be an old copy from before the cluster grew, whose leader must reach it.
     */
    @Test
    void restartedSoleVoterWaitsForItsTimeout() {
        TestCluster cluster = TestCluster.of("n1@4: 1 3");
        cluster.crash("n1");
        cluster.start("n1");
        cluster.elapse(ELECTION_TIMEOUT - 1);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        cluster.elapse(ELECTION_TIMEOUT + 1);
        assertThat(cluster.leader()).isEqualTo("n1");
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
