package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.Messages.reply;
import static io.raftd.raft.Messages.requestVote;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the election restriction and the rules for committing entries (Raft paper 5.4, dissertation
 * 3.6).
 */
class CommitmentTest {
    private static final ReplicaId N1 = TestCluster.id("n1");

    /**
     * Each row lists the terms in the voter's log, the terms in the candidate's log, and whether
     * the vote is granted.
     */
    @Case("S4")
    @ParameterizedTest
    @CsvSource({
        "1    , 1    , true",
        "1    , 1 1  , true",
        "1 1  , 1    , false",
        "1    , 2    , true",
        "1    , 2 2  , true",
        "1 1  , 2    , true",
        "2    , 1    , false",
        "2    , 1 1  , false",
        "2 2  , 1    , false",
        "1 1  , 1 1  , true",
        "1 2  , 1 1 1 1 1, false",
        "1 1 1 1 1, 1 2  , true",
    })
    void grantsVoteOnlyToUpToDateLog(String voter, String candidate, boolean granted) {
        TermLog log =
                TestCluster.of("n2: " + candidate, "n1", "n3").at("n2").disk.log();
        TestCluster cluster = TestCluster.of("n1@2: " + voter, "n2", "n3");
        cluster.step(requestVote("n2", "n1", 3, log));
        cluster.persist("n1");
        VoteReason answer = granted ? VoteReason.GRANTED : VoteReason.LOG_BEHIND;
        assertThat(cluster.take(VoteReply.class))
                .containsExactly(new VoteReply(N1, TestCluster.id("n2"), 3, answer));
        assertThat(cluster.raft("n1").vote()).isEqualTo(granted ? TestCluster.id("n2") : null);
        cluster.skip(TestCluster.ELECTION_TIMEOUT);
        cluster.step(Messages.preVote("n2", "n1", 4, log));
        assertThat(cluster.take(PreVoteReply.class))
                .extracting(PreVoteReply::reason)
                .containsExactly(answer);
    }

    @Test
    void voteRequestsCarryLastIndexAndTerm() {
        TestCluster cluster = TestCluster.of("n1: 1 1 4 4", "n2", "n3");
        cluster.skip(TestCluster.ELECTION_TIMEOUT);
        cluster.turn("n1", raft -> {});
        assertThat(cluster.take(PreVote.class))
                .contains(new PreVote(N1, TestCluster.id("n2"), 5, 5, 4));
        cluster.step(new PreVoteReply(TestCluster.id("n2"), N1, 4, 5, VoteReason.GRANTED));
        cluster.persist("n1");
        assertThat(cluster.take(RequestVote.class))
                .contains(PlainMessages.requestVote(N1, TestCluster.id("n2"), 5, 5, 4, false));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, true", "3, 0, false", "3, 1, true", "3, 2, true", "5, 0, false", "5, 1, false",
        "5, 2, true", "5, 3, true", "5, 4, true", "4, 1, false", "4, 2, true", "2, 0, false",
    })
    void commitsOnceMajorityHasEntry(int size, int acks, boolean committed) {
        TestCluster cluster = TestCluster.of(size);
        cluster.elect("n1");
        long index = cluster.propose("n1", "x");
        cluster.persist("n1");
        for (int i = 2; i < 2 + acks; i++) {
            cluster.step(reply("n" + i, "n1", 1, index));
        }
        assertThat(cluster.raft("n1").commit()).isEqualTo(committed ? index : index - 1);
    }

    /**
     * An entry of an earlier term commits only together with an entry of the current term (paper,
     * figure 8).
     */
    @Case("S12")
    @Test
    void countsReplicasOnlyForEntriesOfCurrentTerm() {
        TestCluster cluster = TestCluster.of("n1@2: 1 2", "n2: 1", "n3: 1", "n4", "n5");
        cluster.turn("n1", raft -> raft.step(timeoutNow(N1, N1, 2)));
        cluster.persist("n1");
        cluster.step(new VoteReply(TestCluster.id("n2"), N1, 3, VoteReason.GRANTED));
        cluster.step(new VoteReply(TestCluster.id("n4"), N1, 3, VoteReason.GRANTED));
        cluster.persist("n1");
        for (long acknowledged : new long[] {2, 3}) {
            List.of("n2", "n3", "n4", "n5")
                    .forEach(n -> cluster.step(reply(n, "n1", 3, acknowledged)));
            assertThat(cluster.raft("n1").commit()).isEqualTo(1);
        }
        cluster.step(reply("n2", "n1", 3, 4));
        assertThat(cluster.raft("n1").commit()).isEqualTo(1);
        cluster.step(reply("n3", "n1", 3, 4));
        assertThat(cluster.raft("n1").commit()).isEqualTo(4);
    }

    @Test
    void newLeaderCommitsEarlierTermsWithItsNoop() {
        TestCluster cluster = TestCluster.of("n1: 1 2 2", "n2: 1 2", "n3: 1");
        cluster.elect("n1");
        assertThat(cluster.raft("n1").commit()).isEqualTo(5);
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.applied)
                        .extracting(Entry::term)
                        .containsExactly(0L, 1L, 2L, 2L, 3L));
    }

    /** Checks the Leader Completeness property (paper 5.4.3). */
    @Test
    void nodeWithoutCommittedEntryIsNotElected() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n3");
        cluster.isolate("n1");
        cluster.propose("n3", "x");
        cluster.settle();
        cluster.crash("n3");
        cluster.heal();
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n2");
        assertThat(cluster.at("n1").applied).hasSize(4);
    }

    /** The follower's entries after the heartbeat's prevIndex may have come from another leader. */
    @Case("S15")
    @Test
    void heartbeatDoesNotCommitUnverifiedEntries() {
        TestCluster cluster = TestCluster.of("n1: 1 1 2 2", "n2", "n3");
        TermLog leaders = cluster.log(1, 1, 3, 3);
        cluster.step(append("n2", "n1", 3, 3, 3, leaders, 5));
        assertThat(cluster.raft("n1").commit()).isEqualTo(3);
        cluster.step(append("n2", "n1", 3, 3, leaders, 5));
        assertThat(cluster.raft("n1").commit()).isEqualTo(5);
        assertThat(cluster.raft("n1").lastTerm()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 3", "4, 3", "0, 1"})
    void followerCommitsUpToLeaderCommitOrEndOfLog(long leaders, long expected) {
        TestCluster cluster = TestCluster.of("n1", "n2", "n3");
        cluster.step(append("n2", "n1", 1, 1, cluster.log(1, 1), leaders));
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(expected);
        assertThat(cluster.at("n1").applied).hasSize((int) expected);
    }

    @Test
    void commitIndexNeverDecreases() {
        TestCluster cluster = TestCluster.of("n1", "n2", "n3");
        cluster.step(append("n2", "n1", 1, 1, cluster.log(1, 1), 3));
        cluster.step(append("n2", "n1", 1, 1, cluster.log(1, 1), 2));
        assertThat(cluster.raft("n1").commit()).isEqualTo(3);
    }

    /** Checks the State Machine Safety property (paper, figure 3). */
    @Test
    void aCommittedEntryIsNeverReplaced() {
        TestCluster cluster = TestCluster.of("n1", "n2", "n3");
        cluster.step(append("n2", "n1", 1, 1, cluster.log(1, 1), 3));
        cluster.safety.voteForgotten();
        cluster.step(append("n3", "n1", 2, 1, cluster.log(2), 2));
        assertThat(cluster.raft("n1").termAt(2)).isEqualTo(1);
        assertThat(cluster.raft("n1").hasDiverged()).isTrue();
    }

    @Test
    void ignoresAcknowledgementBeyondLeadersLog() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        long commit = cluster.raft("n1").commit();
        cluster.safety.voteForgotten();
        cluster.step(reply("n2", "n1", 1, 9));
        assertThat(cluster.raft("n1").commit()).isEqualTo(commit);
        assertThat(cluster.raft("n1").hasDiverged()).isTrue();
    }

    /** A replica that has a member's node id but a different disk id is not a member. */
    @Case("S5")
    @Test
    void ignoresAcknowledgementsFromNonMembers() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        long index = cluster.propose("n1", "x");
        cluster.persist("n1");
        ReplicaId lostDisk = new ReplicaId("n2", new java.util.UUID(0, 99));
        cluster.step(appendReply(lostDisk, N1, 1, index, 0));
        cluster.step(reply("n9", "n1", 1, index));
        assertThat(cluster.raft("n1").commit()).isEqualTo(index - 1);
    }

    @Case("S19")
    @Test
    void followersLearnOfACommitOnAnIdleCluster() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        long index = cluster.propose("n1", "x");
        cluster.lose(m -> m instanceof Message.AppendReply);
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(index - 1);
        cluster.heal();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().commit()).isEqualTo(index));
    }

    @Test
    void followersLearnOfCommitBeforeNextHeartbeat() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        long index = cluster.propose("n1", "x");
        cluster.settle();
        assertThat(cluster.raft("n2").commit()).isEqualTo(index - 1);
        cluster.elapse(TestCluster.HEARTBEAT / 10);
        assertThat(cluster.raft("n2").commit()).isEqualTo(index);
        cluster.elapse(TestCluster.HEARTBEAT / 2);
        assertThat(cluster.take(AppendEntries.class)).isEmpty();
    }
}
