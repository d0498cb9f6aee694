package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.Messages.preVote;
import static io.raftd.raft.Messages.reply;
import static io.raftd.raft.Messages.requestVote;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.ReadIndexReply;
import io.raftd.raft.model.Message.ReadIndexRequest;
import io.raftd.raft.model.Message.TimeoutNow;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests how each role handles messages with a higher or a stale term (Raft paper 5.1, dissertation
 * 3.3).
 */
class TermsTest {
    private static final ReplicaId N1 = TestCluster.id("n1");
    private static final ReplicaId N2 = TestCluster.id("n2");

    /** Returns messages of various types from n2 to n1. Pre-vote requests are tested separately. */
    private static Stream<Message> messages(long term) {
        TermLog log = TestCluster.of(3).log(1);
        return Stream.of(
                requestVote("n2", "n1", term, log),
                new VoteReply(N2, N1, term, VoteReason.LOG_BEHIND),
                new PreVoteReply(N2, N1, term, term, VoteReason.STALE_TERM),
                append("n2", "n1", term, 2, log, 1),
                reply("n2", "n1", term, 1),
                new AppendRejected(N2, N1, term, 1, 0, 0, 0),
                timeoutNow(N2, N1, term),
                new ReadIndexRequest(N2, N1, term, 1),
                new ReadIndexReply(N2, N1, term, 1, 1L));
    }

    static List<Message> newer() {
        return messages(9).toList();
    }

    static List<Message> stale() {
        return messages(1).toList();
    }

    /** Returns a cluster of three in which n1 has the given role in term 3. */
    private static TestCluster with(RoleName role) {
        TestCluster cluster = TestCluster.of("n1@2: 1", "n2@2: 1", "n3@2: 1");
        if (role == RoleName.LEADER) {
            cluster.elect("n1");
        } else if (role == RoleName.CANDIDATE) {
            cluster.lose(m -> m instanceof VoteReply);
            cluster.turn("n1", raft -> raft.step(timeoutNow(N2, N1, 2)));
        } else {
            cluster.step(append("n2", "n1", 3, 2, cluster.log(1), 1));
        }
        cluster.settle();
        if (role == RoleName.PRECANDIDATE) {
            cluster.skip(2 * TestCluster.ELECTION_TIMEOUT);
            cluster.turn("n1", raft -> {});
        }
        cluster.network.clear();
        assertThat(cluster.raft("n1").roleName()).isEqualTo(role);
        assertThat(cluster.raft("n1").term()).isEqualTo(3);
        return cluster;
    }

    @ParameterizedTest
    @MethodSource("newer")
    void aNewerTermIsAdoptedInEveryRole(Message m) {
        for (RoleName role : RoleName.values()) {
            TestCluster cluster = with(role);
            cluster.step(m);
            Raft n1 = cluster.raft("n1");
            long campaign = m instanceof TimeoutNow ? 1 : 0;
            assertThat(n1.term()).isEqualTo(9 + campaign);
            assertThat(n1.roleName())
                    .isEqualTo(campaign == 1 ? RoleName.CANDIDATE : RoleName.FOLLOWER);
            cluster.persist("n1");
            assertThat(cluster.at("n1").disk.hardState().term()).isEqualTo(9 + campaign);
        }
    }

    @ParameterizedTest
    @MethodSource("stale")
    void aStaleTermChangesNothing(Message m) {
        for (RoleName role : RoleName.values()) {
            TestCluster cluster = with(role);
            Raft n1 = cluster.raft("n1");
            long last = n1.lastIndex();
            Ready ready = cluster.step(m);
            assertThat(n1.term()).isEqualTo(3);
            assertThat(n1.roleName()).isEqualTo(role);
            assertThat(n1.lastIndex()).isEqualTo(last);
            assertThat(ready.write()).isNull();
            assertThat(ready.messages()).allMatch(answer -> answer.term() == 3);
        }
    }

    @Test
    void repliesToStaleRequestsWithCurrentTerm() {
        TestCluster cluster = with(RoleName.FOLLOWER);
        cluster.step(requestVote("n3", "n1", 2, cluster.log(1)));
        cluster.step(append("n3", "n1", 2, 2, cluster.log(1), 1));
        cluster.step(preVote("n3", "n1", 3, cluster.log(1)));
        assertThat(cluster.network)
                .containsExactly(
                        new VoteReply(N1, TestCluster.id("n3"), 3, VoteReason.STALE_TERM),
                        new AppendRejected(N1, TestCluster.id("n3"), 3, 2, 0, 0, 0),
                        new PreVoteReply(N1, TestCluster.id("n3"), 3, 3, VoteReason.STALE_TERM));
    }

    /**
     * A pre-vote request changes neither the receiver's term nor, usually, its role. The exception
     * is a pre-candidate, which yields to the sender and becomes a follower.
     */
    @ParameterizedTest
    @EnumSource(RoleName.class)
    void preVoteDoesNotRaiseTerm(RoleName role) {
        TestCluster cluster = with(role);
        cluster.step(preVote("n2", "n1", 99, cluster.log(1, 1)));
        assertThat(cluster.raft("n1").term()).isEqualTo(3);
        assertThat(cluster.raft("n1").roleName())
                .isEqualTo(role == RoleName.PRECANDIDATE ? RoleName.FOLLOWER : role);
    }

    @Case("S30/strangers")
    @Test
    void ignoresTimeoutNowFromNonMember() {
        ReplicaId nonMember = new ReplicaId("n2", new java.util.UUID(0, 99));
        TestCluster cluster = with(RoleName.FOLLOWER);
        cluster.step(timeoutNow(nonMember, N1, 3));
        assertThat(cluster.raft("n1").term()).isEqualTo(3);
        assertThat(cluster.network).isEmpty();
    }

    @Case("S30/strangers")
    @ParameterizedTest
    @EnumSource(RoleName.class)
    void nonMemberRepliesDoNotRaiseTerm(RoleName role) {
        ReplicaId nonMember = new ReplicaId("n2", new java.util.UUID(0, 99));
        TestCluster cluster = with(role);
        List.of(
                        new VoteReply(nonMember, N1, 9, VoteReason.GRANTED),
                        new PreVoteReply(nonMember, N1, 9, 4, VoteReason.GRANTED),
                        appendReply(nonMember, N1, 9, 1, 0),
                        new AppendRejected(nonMember, N1, 9, 1, 0, 0, 0),
                        timeoutNow(nonMember, N1, 9),
                        new ReadIndexRequest(nonMember, N1, 9, 1),
                        new ReadIndexReply(nonMember, N1, 9, 1, 1L))
                .forEach(cluster::step);
        assertThat(cluster.raft("n1").term()).isEqualTo(3);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(role);
        assertThat(cluster.network).isEmpty();
    }

    /** The leader was elected under a configuration that this replica has not received yet. */
    @Test
    void followsLeaderThatIsNotKnownMember() {
        TestCluster cluster = with(RoleName.LEADER);
        cluster.step(append("n9", "n1", 4, 2, cluster.log(1), 1));
        assertThat(cluster.raft("n1").leader()).isEqualTo(TestCluster.id("n9"));
        assertThat(cluster.raft("n1").term()).isEqualTo(4);
    }

    @Test
    void ignoresMessageAddressedToOtherDisk() {
        TestCluster cluster = with(RoleName.FOLLOWER);
        ReplicaId lostDisk = new ReplicaId("n1", new java.util.UUID(0, 99));
        cluster.turn(
                "n1",
                raft -> assertThat(raft.step(new VoteReply(N2, lostDisk, 9, VoteReason.GRANTED)))
                        .isFalse());
        assertThat(cluster.raft("n1").term()).isEqualTo(3);
    }

    @Test
    void higherTermDoesNotResetElectionTimer() {
        TestCluster cluster = with(RoleName.FOLLOWER);
        long due = cluster.raft("n1").nextTick();
        cluster.skip(TestCluster.HEARTBEAT);
        cluster.step(new VoteReply(N2, N1, 5, VoteReason.LOG_BEHIND));
        cluster.step(new VoteReply(N2, N1, 6, VoteReason.LOG_BEHIND));
        assertThat(cluster.raft("n1").nextTick()).isEqualTo(due);
    }

    @Test
    void rejectsTimeGoingBackwards() {
        Raft n1 = TestCluster.of(1).raft("n1");
        n1.advance(10, 0);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> n1.advance(9, 0))
                .withMessage("the clock went backwards from 10 ns to 9 ns");
    }
}
