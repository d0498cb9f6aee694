package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.ReplicaId;
import org.junit.jupiter.api.Test;

/**
 * Tests that a partly received message counts as contact with the leader. On a slow link, one large
 * message can delay heartbeats for longer than an election timeout.
 */
class SlowLinkTest {
    private static final ReplicaId N1 = TestCluster.id("n1");

    private final TestCluster cluster = TestCluster.of(3);

    /**
     * Drops all of n1's messages for ten election timeouts.
     *
     * @param bytesArrive whether n2 keeps receiving parts of a message from n1 meanwhile
     */
    private void hideTheLeader(boolean bytesArrive) {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.lose(m -> m.from().equals(N1) || m.to().node().equals("n3"));
        for (int i = 0; i < 100; i++) {
            if (bytesArrive) {
                cluster.turn("n2", raft -> raft.receiving(N1));
            }
            cluster.elapse(TestCluster.HEARTBEAT);
        }
    }

    @Case("S48")
    @Test
    void partialMessagePreservesLeadership() {
        hideTheLeader(true);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
        assertThat(cluster.raft("n2").leader()).isEqualTo(N1);
    }

    @Test
    void leaderStepsDownWithoutPartialMessage() {
        hideTheLeader(false);
        assertThat(cluster.leader()).isNotEqualTo("n1");
    }

    /**
     * The read waits for replies to a new heartbeat. The followers do reply while a message is
     * still arriving, but they have not received that heartbeat, so they cannot confirm the read.
     */
    @Test
    void partialMessageDoesNotConfirmRead() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.lose(m -> m.from().equals(N1));
        long read = cluster.read("n1");
        for (int i = 0; i < 20; i++) {
            cluster.turn("n2", raft -> raft.receiving(N1));
            cluster.turn("n3", raft -> raft.receiving(N1));
            cluster.elapse(TestCluster.HEARTBEAT);
        }
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.answer("n1", read)).isNull();
    }

    @Test
    void partialMessageFromNonLeaderIsIgnored() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.lose(m -> m.from().equals(N1));
        for (int i = 0; i < 100; i++) {
            cluster.turn("n2", raft -> raft.receiving(TestCluster.id("n3")));
            cluster.elapse(TestCluster.HEARTBEAT);
        }
        assertThat(cluster.leader()).isNotEqualTo("n1");
    }
}
