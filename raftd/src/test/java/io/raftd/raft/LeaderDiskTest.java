package io.raftd.raft;

import static io.raftd.raft.Messages.preVote;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests slow and stalled disks. The leader writes to its disk in parallel with its followers (Raft
 * dissertation 10.2.1).
 */
class LeaderDiskTest {
    private static final long ET = TestCluster.ELECTION_TIMEOUT;

    private static TestCluster led(int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        return cluster;
    }

    @Case("S18")
    @Test
    void twoFollowersCommitWithoutTheLeadersDisk() {
        TestCluster cluster = led(3);
        cluster.at("n1").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.settle();
        Raft n1 = cluster.raft("n1");
        assertThat(n1.commit()).isEqualTo(3);
        assertThat(n1.durableIndex()).isEqualTo(2);
        assertThat(cluster.at("n1").applied).hasSize(3);
    }

    @Case("S18")
    @Test
    void oneFollowerCannotCommitWithoutTheLeadersDisk() {
        TestCluster cluster = led(3);
        cluster.at("n1").disk.stalled = true;
        cluster.at("n2").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(2);
        cluster.at("n1").disk.stalled = false;
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(3);
    }

    @Case("S18")
    @Test
    void singleNodeCommitsOnlyDurableEntries() {
        TestCluster cluster = led(1);
        cluster.propose("n1", "x");
        cluster.at("n1").disk.begin();
        cluster.propose("n1", "y");
        assertThat(cluster.raft("n1").commit()).isEqualTo(2);
        cluster.persist("n1");
        assertThat(cluster.raft("n1").commit()).isEqualTo(3);
        cluster.persist("n1");
        assertThat(cluster.raft("n1").commit()).isEqualTo(4);
    }

    @Test
    void heartbeatsAndReadsContinueDuringSlowWrite() {
        TestCluster cluster = led(3);
        cluster.at("n1").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.elapse(ET / 2);
        long read = cluster.read("n1");
        cluster.settle();
        assertThat(cluster.answer("n1", read)).isEqualTo(new Ready.ReadGrant(read, 3L));
        assertThat(cluster.leader()).isEqualTo("n1");
    }

    @Test
    void leaderWithStalledDiskTransfersLeadership() {
        TestCluster cluster = led(3);
        cluster.at("n1").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.elapse(ET + 2 * TestCluster.HEARTBEAT);
        String leader = cluster.leader();
        assertThat(leader).isNotNull().isNotEqualTo("n1");
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        long index = cluster.propose(leader, "y");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft(leader).commit()).isEqualTo(index);
        cluster.at("n1").disk.stalled = false;
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").durableIndex()).isEqualTo(index);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void successorIsOneThatCanWin(String able) {
        TestCluster cluster = led(3);
        cluster.raft("n1").priorities().judgeSuccessorsBy(voter -> voter.node().equals(able));
        cluster.at("n1").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.elapse(ET + 2 * TestCluster.HEARTBEAT);
        assertThat(cluster.leader()).isEqualTo(able);
    }

    @Test
    void leaderWithStalledDiskTransfersLeadershipWhileItsPeersAreBusy() {
        TestCluster cluster = led(3);
        List.of("n1", "n2", "n3").forEach(id -> cluster.at(id).disk.stalled = true);
        for (long time = 0; time < 2 * ET && cluster.raft("n1").canPropose(); time += ET / 4) {
            cluster.propose("n1", "x");
            List.of("n2", "n3").forEach(cluster::persist);
            cluster.elapse(ET / 4);
        }
        assertThat(cluster.raft("n1").canPropose()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void leaderStaysIfAllDisksStallTogether(int followersAhead) {
        TestCluster cluster = led(3);
        List.of("n1", "n2", "n3")
                .subList(0, 3 - followersAhead)
                .forEach(id -> cluster.at(id).disk.stalled = true);
        cluster.propose("n1", "w");
        cluster.settle();
        List.of("n1", "n2", "n3").forEach(id -> cluster.at(id).disk.stalled = true);
        long index = cluster.propose("n1", "x");
        cluster.elapse(3 * ET);
        for (String id : List.of("n3", "n2", "n1")) {
            assertThat(cluster.raft("n1").canPropose()).isTrue();
            cluster.at(id).disk.stalled = false;
            cluster.elapse(2 * TestCluster.HEARTBEAT);
        }
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").commit()).isEqualTo(index);
    }

    @Test
    void leaderWithStalledDiskStaysWithoutSuccessor() {
        TestCluster cluster = led(1);
        cluster.at("n1").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.elapse(5 * ET);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").canPropose()).isTrue();
    }

    /** With a stalled disk, the node would be unable to make its vote durable in time. */
    @Test
    void nodeWithStalledDiskNeitherCampaignsNorGrantsPreVotes() {
        TestCluster cluster = led(3);
        cluster.at("n2").disk.stalled = true;
        cluster.propose("n1", "x");
        cluster.settle();
        cluster.crash("n1");
        cluster.isolate("n2");
        cluster.elapse(3 * ET);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n2").leader()).isNull();
        cluster.step(preVote("n3", "n2", 2, cluster.at("n3").disk.log()));
        assertThat(cluster.take(PreVoteReply.class))
                .extracting(PreVoteReply::reason)
                .containsExactly(VoteReason.DISK_STALLED);
        cluster.at("n2").disk.stalled = false;
        cluster.heal();
        cluster.elapse(4 * ET);
        assertThat(cluster.leader()).isNotNull();
    }

    @Test
    void slowFollowerDiskDoesNotDelayCommits() {
        TestCluster cluster = led(3);
        cluster.at("n3").disk.stalled = true;
        for (int i = 0; i < 10; i++) {
            cluster.propose("n1", "x");
            cluster.elapse(ET);
        }
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").commit()).isEqualTo(12);
        cluster.at("n3").disk.stalled = false;
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.at("n3").applied).hasSize(12);
    }
}
