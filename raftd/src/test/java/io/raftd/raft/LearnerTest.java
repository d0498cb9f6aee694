package io.raftd.raft;

import static io.raftd.raft.Messages.reply;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a learner never counts towards a quorum and cannot become leader. In each test, n1 is
 * the leader, n2 is the other voter, and n3 is the learner.
 */
class LearnerTest {
    private static final ReplicaId N1 = TestCluster.id("n1");
    private static final ReplicaId N2 = TestCluster.id("n2");
    private static final ReplicaId N3 = TestCluster.id("n3");

    private final Raft n1 = new Raft(
            N1,
            TestCluster.SETTINGS,
            bound -> 0,
            new StoredState(HardState.NONE, null, genesis().summary()),
            0);

    private static TermLog genesis() {
        List<Member> all = TestCluster.members(List.of("n1", "n2", "n3")).members();
        return TermLog.of(new Configuration(
                new Configuration.Group(all.subList(0, 2), all.subList(2, 3)), null));
    }

    @BeforeEach
    void lead() {
        n1.step(timeoutNow(N2, N1, 0));
        n1.ready(true);
        n1.persisted(1);
        n1.ready(true);
        n1.step(new VoteReply(N2, N1, 1, VoteReason.GRANTED));
        n1.ready(true);
        n1.persisted(2);
        assertThat(n1.roleName()).isEqualTo(RoleName.LEADER);
    }

    @Case("S32/quorum")
    @Test
    void learnerAcknowledgementDoesNotCommit() {
        n1.step(reply("n3", "n1", 1, 2));
        assertThat(n1.commit()).isEqualTo(1);
        n1.step(reply("n2", "n1", 1, 2));
        assertThat(n1.commit()).isEqualTo(2);
    }

    @Case("S32/quorum")
    @Test
    void leaderStepsDownIfOnlyLearnerResponds() {
        for (int i = 1; i <= 2; i++) {
            n1.step(reply("n2", "n1", 1, 2));
            n1.step(reply("n3", "n1", 1, 2));
            n1.advance(i * TestCluster.SETTINGS.electionTimeout() / 2, 0);
        }
        n1.ready(true);
        assertThat(n1.roleName()).isEqualTo(RoleName.LEADER);
        n1.step(reply("n3", "n1", 1, 2));
        n1.advance(TestCluster.SETTINGS.electionTimeout() * 3 / 2, 0);
        n1.ready(true);
        assertThat(n1.roleName()).isEqualTo(RoleName.FOLLOWER);
    }

    @Case("S32/quorum")
    @Test
    void learnerReplyDoesNotConfirmRead() {
        n1.step(reply("n2", "n1", 1, 2));
        n1.readIndex(7);
        n1.ready(true);
        n1.step(appendReply(N3, N1, 1, 2, 1));
        assertThat(n1.ready(true).reads()).isEmpty();
        n1.step(appendReply(N2, N1, 1, 2, 1));
        assertThat(n1.ready(true).reads()).containsExactly(new ReadGrant(7, 2L));
    }

    @Case("S34")
    @Test
    void leadershipIsNeverTransferredToLearner() {
        n1.step(reply("n3", "n1", 1, 2));
        assertThat(n1.transferLeadership(N3)).isEqualTo(TransferOutcome.NOT_A_VOTER);
        assertThat(n1.canPropose()).isTrue();
        assertThat(n1.transferLeadership(null)).isEqualTo(TransferOutcome.STARTED);
        n1.step(reply("n2", "n1", 1, 2));
        assertThat(n1.ready(true).messages()).contains(timeoutNow(N1, N2, 1));
    }
}
