package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import org.junit.jupiter.api.Test;

/** One large message fills a slow link for longer than an election timeout. */
class SlowLinkTest {
    private static final ReplicaId N1 = TestCluster.id("n1");

    private final TestCluster cluster = TestCluster.of(3);

    /** For ten election timeouts nothing of n1 arrives whole; its bytes do at n2, if told so. */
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
    void bytesThatArriveKeepTheLeaderInOffice() {
        hideTheLeader(true);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
        assertThat(cluster.raft("n2").leader()).isEqualTo(N1);
    }

    @Test
    void withoutBytesTheLeaderStepsDown() {
        hideTheLeader(false);
        assertThat(cluster.leader()).isNotEqualTo("n1");
    }

    /** An answer to bytes claims no round, so that it confirms no read. */
    @Test
    void bytesThatArriveConfirmNoRead() {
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
    void bytesOfAnotherAreNoSignOfTheLeader() {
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
