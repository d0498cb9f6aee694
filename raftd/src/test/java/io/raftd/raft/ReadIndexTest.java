package io.raftd.raft;

import static io.raftd.raft.PlainMessages.appendEntries;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.ReadIndexReply;
import io.raftd.raft.model.Message.ReadIndexRequest;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests linearizable reads that need no log entry (Raft dissertation 6.4). Before granting a read,
 * the leader confirms its leadership with a round: a numbered heartbeat that a quorum must answer.
 */
class ReadIndexTest {
    private static TestCluster ledBy(String leader, int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.elect(leader);
        cluster.elapse(TestCluster.HEARTBEAT);
        return cluster;
    }

    @Test
    void grantsReadAtCommitIndexAfterQuorumAnswersRound() {
        TestCluster cluster = ledBy("n1", 3);
        long read = cluster.read("n1");
        assertThat(cluster.answer("n1", read)).isNull();
        AppendEntries round = cluster.take(AppendEntries.class).get(0);
        cluster.step(round);
        AppendReply reply = cluster.take(AppendReply.class).get(0);
        assertThat(reply.round()).isEqualTo(round.round());
        cluster.step(reply);
        assertThat(cluster.answer("n1", read))
                .isEqualTo(new ReadGrant(read, cluster.raft("n1").commit()));
    }

    @Test
    void replyToEarlierRoundDoesNotConfirmRead() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.skip(TestCluster.HEARTBEAT);
        cluster.turn("n1", raft -> {});
        List<AppendEntries> heartbeats = cluster.take(AppendEntries.class);
        long read = cluster.read("n1");
        cluster.take(AppendEntries.class);
        heartbeats.forEach(cluster::step);
        cluster.take(AppendReply.class).forEach(cluster::step);
        assertThat(cluster.answer("n1", read)).isNull();
    }

    /**
     * A follower rejects a delayed message from n1's earlier term. That message's round number is
     * high enough to confirm the new read, but the rejection must not count.
     */
    @Case("S35")
    @Test
    void rejectionOfMessageFromEarlierTermDoesNotConfirmRead() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.read("n1");
        cluster.settle();
        cluster.read("n1");
        AppendEntries old = cluster.take(AppendEntries.class).get(0);
        cluster.elect("n2");
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        long read = cluster.read("n1");
        assertThat(cluster.take(AppendEntries.class))
                .isNotEmpty()
                .allMatch(now -> now.round() <= old.round());
        cluster.step(old);
        List<AppendRejected> refusals = cluster.take(AppendRejected.class);
        assertThat(refusals).hasSize(1);
        refusals.forEach(cluster::step);
        assertThat(cluster.answer("n1", read)).isNull();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.answer("n1", read)).isNotNull();
    }

    @Test
    void nextHeartbeatRepeatsLostRound() {
        TestCluster cluster = ledBy("n1", 3);
        long read = cluster.read("n1");
        cluster.network.clear();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.answer("n1", read)).isNotNull();
    }

    @Test
    void readsOfOneTurnShareARound() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.safety.asked(1);
        cluster.safety.asked(2);
        cluster.turn("n1", raft -> {
            raft.readIndex(1);
            raft.readIndex(2);
        });
        assertThat(cluster.network).hasSize(2);
        cluster.settle();
        assertThat(cluster.at("n1").reads).containsOnlyKeys(1L, 2L);
    }

    @Case("S35")
    @Test
    void newLeaderDelaysReadsUntilFirstCommitOfTerm() {
        TestCluster cluster = TestCluster.of("n1: 1 1", "n2: 1 1", "n3");
        cluster.lose(m -> m instanceof AppendReply);
        cluster.elect("n1");
        long read = cluster.read("n1");
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(1);
        assertThat(cluster.answer("n1", read)).isNull();
        cluster.heal();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.answer("n1", read)).isEqualTo(new ReadGrant(read, 4L));
    }

    @Test
    void theOnlyVoterNeedsNoRound() {
        TestCluster cluster = ledBy("n1", 1);
        long read = cluster.read("n1");
        assertThat(cluster.answer("n1", read)).isEqualTo(new ReadGrant(read, 2L));
    }

    @Test
    void followerRequestsReadIndexImmediately() {
        TestCluster cluster = ledBy("n1", 3);
        long read = cluster.read("n2");
        cluster.settle();
        assertThat(cluster.answer("n2", read)).isEqualTo(new ReadGrant(read, 2L));
        long next = cluster.read("n2");
        cluster.settle();
        assertThat(cluster.answer("n2", next)).isEqualTo(new ReadGrant(next, 2L));
    }

    @Test
    void followerBatchesReadsWhileRequestIsPending() {
        TestCluster cluster = ledBy("n1", 3);
        long first = cluster.read("n2");
        long second = cluster.read("n2");
        long third = cluster.read("n2");
        assertThat(cluster.network).hasSize(1).hasOnlyElementsOfType(ReadIndexRequest.class);
        List<ReadIndexRequest> asked = cluster.take(ReadIndexRequest.class);
        asked.forEach(cluster::step);
        cluster.settle();
        assertThat(cluster.at("n2").reads).containsOnlyKeys(first, second, third);
    }

    @Test
    void retriesLostRequestAfterHeartbeat() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.lose(m -> m instanceof ReadIndexRequest);
        long read = cluster.read("n2");
        cluster.settle();
        assertThat(cluster.answer("n2", read)).isNull();
        cluster.heal();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.answer("n2", read)).isNotNull();
    }

    @Test
    void replyToEarlierRequestDoesNotGrantLaterRead() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.read("n2");
        ReadIndexRequest asked = cluster.take(ReadIndexRequest.class).get(0);
        long later = cluster.read("n2");
        cluster.step(new ReadIndexReply(asked.to(), asked.from(), 1, asked.context(), 2L));
        assertThat(cluster.answer("n2", later)).isNull();
        cluster.settle();
        assertThat(cluster.answer("n2", later)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void ignoresReplyToRequestFromBeforeRestart(int step) {
        long[] drawn = {1000};
        TestCluster cluster = new TestCluster(
                TestCluster.SETTINGS, List.of("n1", "n2"), i -> bound -> drawn[0] += step);
        cluster.elect("n1");
        cluster.read("n2");
        ReadIndexRequest asked = cluster.take(ReadIndexRequest.class).get(0);
        cluster.crash("n2");
        cluster.start("n2");
        cluster.elapse(TestCluster.HEARTBEAT);
        long read = cluster.read("n2");
        cluster.step(new ReadIndexReply(asked.to(), asked.from(), 1, asked.context(), 2L));
        assertThat(cluster.answer("n2", read)).isNull();
    }

    @Test
    void ignoresReplyFromOtherTermOrNode() {
        TestCluster cluster = ledBy("n1", 3);
        long read = cluster.read("n2");
        ReadIndexRequest asked = cluster.take(ReadIndexRequest.class).get(0);
        cluster.step(new ReadIndexReply(asked.to(), asked.from(), 0, asked.context(), 2L));
        cluster.step(
                new ReadIndexReply(TestCluster.id("n3"), asked.from(), 1, asked.context(), 2L));
        assertThat(cluster.answer("n2", read)).isNull();
    }

    @Test
    void readFailsWithoutKnownLeader() {
        TestCluster cluster = TestCluster.of(3);
        long read = cluster.read("n2");
        assertThat(cluster.answer("n2", read)).isEqualTo(new ReadGrant(read, null));
    }

    @Test
    void nonLeaderRefusesReadIndexRequest() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.step(new ReadIndexRequest(TestCluster.id("n3"), TestCluster.id("n2"), 1, 5));
        assertThat(cluster.take(ReadIndexReply.class))
                .containsExactly(
                        new ReadIndexReply(TestCluster.id("n2"), TestCluster.id("n3"), 1, 5, null));
    }

    @Case("S8")
    @Test
    void readsFailWhenLeaderStepsDown() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.isolate("n1");
        long own = cluster.read("n1");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.answer("n1", own)).isEqualTo(new ReadGrant(own, null));
    }

    @Test
    void aFollowersReadsFailWhenItLosesItsLeader() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.isolate("n2");
        long read = cluster.read("n2");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.answer("n2", read)).isEqualTo(new ReadGrant(read, null));
    }

    @Test
    void readIndexAdvancesFollowerCommitIndex() {
        TestCluster cluster = ledBy("n1", 3);
        cluster.propose("n1", "x");
        cluster.settle();
        assertThat(cluster.raft("n2").commit()).isEqualTo(2);
        long read = cluster.read("n2");
        cluster.lose(m -> m instanceof AppendEntries && m.to().node().equals("n2"));
        cluster.settle();
        assertThat(cluster.answer("n2", read)).isEqualTo(new ReadGrant(read, 3L));
        assertThat(cluster.raft("n2").commit()).isEqualTo(3);
    }

    /** At the read index, the follower has either no entry or an entry from an earlier leader. */
    @Case("S15")
    @ParameterizedTest
    @ValueSource(strings = {"n2@5: 1", "n2@5: 1 2"})
    void readIndexCommitsOnlyVerifiedEntries(String follower) {
        TestCluster cluster = TestCluster.of(follower, "n1", "n3");
        ReplicaId leader = TestCluster.id("n1");
        ReplicaId self = TestCluster.id("n2");
        cluster.step(appendEntries(leader, self, 5, 2, 1, 2, 0, 0, List.of()));
        long read = cluster.read("n2");
        long context = cluster.take(ReadIndexRequest.class).get(0).context();
        cluster.step(new ReadIndexReply(leader, self, 5, context, 3L));
        assertThat(cluster.answer("n2", read)).isEqualTo(new ReadGrant(read, 3L));
        assertThat(cluster.raft("n2").commit()).isEqualTo(2);
    }
}
