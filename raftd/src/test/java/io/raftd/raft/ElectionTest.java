package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.Messages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.VoteReason;
import io.raftd.raft.model.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests leader election: timeouts, voting and vote counting (Raft paper 5.2, dissertation 3.4). */
class ElectionTest {
    private static final ReplicaId N1 = TestCluster.id("n1");

    /** Returns a cluster in which n1 is a candidate in term 1. Its vote requests are dropped. */
    private static TestCluster candidacy(int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.turn("n1", raft -> raft.step(timeoutNow(N1, N1, 0)));
        cluster.persist("n1");
        cluster.network.removeIf(m -> m instanceof RequestVote);
        return cluster;
    }

    private static Ready vote(TestCluster cluster, String from, VoteReason reason) {
        return cluster.step(new VoteReply(TestCluster.id(from), N1, 1, reason));
    }

    @Test
    void electsOneLeaderInFirstTerm() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.replicas())
                .allSatisfy(r -> assertThat(r.raft().term()).isEqualTo(1))
                .allSatisfy(r -> assertThat(r.raft().leader()).isEqualTo(N1));
    }

    @Test
    void timeoutIsRandomBetweenMinimumAndTwiceMinimum() {
        Set<Long> waits = new HashSet<>();
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            TestCluster cluster = new TestCluster(
                    TestCluster.SETTINGS, List.of("n1", "n2"), i -> random::nextLong);
            waits.add((cluster.raft("n1").nextTick() - cluster.now()) / TestCluster.MS);
        }
        assertThat(waits).hasSizeGreaterThan(100).allMatch(w -> w >= 1000 && w < 2000);
    }

    @Test
    void electionsAfterAFailedOneGetTwiceTheTimeUntilThereIsALeader() {
        TestCluster cluster = TestCluster.of(3);
        cluster.lose(m -> m instanceof VoteReply);
        List<Long> factors = new ArrayList<>();
        for (long term = 1; term <= 5; term++) {
            cluster.step(timeoutNow(N1, N1, term - 1));
            cluster.settle();
            assertThat(cluster.raft("n1").term()).isEqualTo(term);
            assertThat(timerFactor(cluster, "n2")).isEqualTo(timerFactor(cluster, "n1"));
            factors.add(timerFactor(cluster, "n1"));
            cluster.turn("n1", raft -> raft.follow(null, "gives up"));
        }
        assertThat(factors).containsExactly(1L, 2L, 2L, 2L, 2L);

        cluster.heal();
        cluster.elect("n1");
        cluster.step(timeoutNow(N1, TestCluster.id("n2"), cluster.raft("n1").term()));
        assertThat(timerFactor(cluster, "n2")).isOne();
    }

    /** Returns the election timer as a multiple of the timeout, without its random part. */
    private static long timerFactor(TestCluster cluster, String node) {
        long ms = (cluster.raft(node).nextTick() - cluster.now()) / TestCluster.MS;
        return Long.highestOneBit(ms / TestCluster.ELECTION_TIMEOUT);
    }

    @Test
    void nothingHappensBeforeTheTimeout() {
        TestCluster cluster = TestCluster.of(3);
        cluster.skip(TestCluster.ELECTION_TIMEOUT - 1);
        assertThat(cluster.turn("n1", raft -> {}).events()).isEmpty();
        cluster.skip(1);
        cluster.turn("n1", raft -> {});
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.PRECANDIDATE);
    }

    @Test
    void candidateIncrementsTermAndRequestsVotes() {
        TestCluster cluster = TestCluster.of("n1@4: 1 3", "n2", "n3");
        cluster.turn("n1", raft -> raft.step(timeoutNow(TestCluster.id("n2"), N1, 4)));
        cluster.persist("n1");
        assertThat(cluster.at("n1").disk.hardState()).isEqualTo(new HardState(5, N1));
        assertThat(cluster.network)
                .containsExactlyInAnyOrder(
                        PlainMessages.requestVote(N1, TestCluster.id("n2"), 5, 3, 3, true),
                        PlainMessages.requestVote(N1, TestCluster.id("n3"), 5, 3, 3, true));
    }

    /** Each character is another voter's reply: '+' grants, '-' refuses, and '.' is silence. */
    @Case("S5")
    @ParameterizedTest
    @CsvSource({
        "1, ''  , LEADER",
        "3, ++  , LEADER",
        "3, +.  , LEADER",
        "5, ++++, LEADER",
        "5, +++., LEADER",
        "5, ++.., LEADER",
        "3, --  , CANDIDATE",
        "5, ----, CANDIDATE",
        "5, +---, CANDIDATE",
        "3, ..  , CANDIDATE",
        "5, +..., CANDIDATE",
        "5, --.., CANDIDATE",
        "5, ...., CANDIDATE",
        "2, .   , CANDIDATE",
        "4, +.. , CANDIDATE",
        "4, ++. , LEADER",
    })
    void winningNeedsMajorityOfAllVoters(int size, String answers, RoleName role) {
        TestCluster cluster = candidacy(size);
        for (int i = 0; i < answers.length(); i++) {
            if (answers.charAt(i) != '.') {
                boolean yes = answers.charAt(i) == '+';
                vote(cluster, "n" + (i + 2), yes ? VoteReason.GRANTED : VoteReason.ALREADY_VOTED);
            }
        }
        assertThat(cluster.raft("n1").roleName()).isEqualTo(role);
    }

    @Case("S5")
    @Test
    void duplicateVoteCountsOnce() {
        TestCluster cluster = candidacy(5);
        vote(cluster, "n2", VoteReason.GRANTED);
        vote(cluster, "n2", VoteReason.GRANTED);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.CANDIDATE);
    }

    @Case("S5")
    @Test
    void ignoresVotesFromNonMembersAndReplacedDisks() {
        TestCluster cluster = candidacy(3);
        vote(cluster, "n9", VoteReason.GRANTED);
        ReplicaId lostDisk = new ReplicaId("n2", new UUID(0, 99));
        cluster.step(new VoteReply(lostDisk, N1, 1, VoteReason.GRANTED));
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.CANDIDATE);
    }

    @Case("S5")
    @Test
    void candidateIgnoresStaleVotesAndPreVotes() {
        TestCluster cluster = candidacy(3);
        cluster.step(new VoteReply(TestCluster.id("n2"), N1, 0, VoteReason.GRANTED));
        cluster.step(new PreVoteReply(TestCluster.id("n2"), N1, 1, 1, VoteReason.GRANTED));
        cluster.step(new PreVoteReply(TestCluster.id("n2"), N1, 1, 2, VoteReason.GRANTED));
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.CANDIDATE);
    }

    @ParameterizedTest
    @CsvSource({
        ",   n2, GRANTED",
        ",   n3, GRANTED",
        "n2, n2, GRANTED",
        "n3, n3, GRANTED",
        "n2, n3, ALREADY_VOTED",
        "n3, n2, ALREADY_VOTED"
    })
    void grantsOneVotePerTerm(String votedFor, String candidate, VoteReason answer) {
        TestCluster cluster = TestCluster.of("n1@1", "n2", "n3");
        if (votedFor != null) {
            cluster.step(requestVote(votedFor, "n1", 1, cluster.log()));
            cluster.persist("n1");
            cluster.network.clear();
        }
        cluster.step(requestVote(candidate, "n1", 1, cluster.log()));
        cluster.persist("n1");
        assertThat(cluster.take(VoteReply.class))
                .extracting(VoteReply::reason)
                .containsExactly(answer);
    }

    @Case("S3")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsVoteWhenSteppingDownWithinTerm(boolean elected) {
        TestCluster cluster = candidacy(3);
        if (elected) {
            vote(cluster, "n2", VoteReason.GRANTED);
            cluster.skip(2 * TestCluster.ELECTION_TIMEOUT);
            cluster.turn("n1", raft -> {});
        } else {
            cluster.step(append("n3", "n1", 1, 1, cluster.log(1), 1));
        }
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        cluster.persist("n1");
        cluster.network.clear();
        cluster.step(requestVote("n2", "n1", 1, cluster.log(1, 1)));
        assertThat(cluster.take(VoteReply.class))
                .containsExactly(
                        new VoteReply(N1, TestCluster.id("n2"), 1, VoteReason.ALREADY_VOTED));
        assertThat(cluster.raft("n1").vote()).isEqualTo(N1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void candidateFollowsLeaderOfSameOrHigherTerm(long term) {
        TestCluster cluster = candidacy(3);
        cluster.step(append("n2", "n1", term, 1, cluster.log(term), 1));
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n1").leader()).isEqualTo(TestCluster.id("n2"));
        assertThat(cluster.raft("n1").term()).isEqualTo(term);
        vote(cluster, "n3", VoteReason.GRANTED);
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
    }

    @Test
    void retriesSplitVoteInNewTerm() {
        TestCluster cluster = TestCluster.of(4);
        cluster.turn("n1", raft -> raft.step(timeoutNow(N1, N1, 0)));
        ReplicaId n2 = TestCluster.id("n2");
        cluster.turn("n2", raft -> raft.step(timeoutNow(n2, n2, 0)));
        cluster.lose(m -> m instanceof RequestVote r
                && (r.from().equals(N1) == m.to().node().equals("n4")));
        cluster.settle();
        assertThat(cluster.leader()).isNull();
        cluster.heal();
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").term()).isEqualTo(2);
    }

    @Test
    void grantingVoteResetsElectionTimer() {
        TestCluster cluster = TestCluster.of(3);
        cluster.skip(TestCluster.ELECTION_TIMEOUT / 2);
        cluster.step(requestVote("n2", "n1", 1, cluster.log()));
        assertThat(cluster.raft("n1").nextTick())
                .isEqualTo(cluster.now() + TestCluster.SETTINGS.electionTimeout());
    }

    /**
     * A disk write is already running when the campaign starts. The node's own vote becomes durable
     * only with the second write.
     */
    @Test
    void ownVoteCountsOnlyOnceDurable() {
        TestCluster cluster = TestCluster.of(1);
        cluster.settle();
        cluster.step(requestVote("n9", "n1", 5, cluster.log()));
        cluster.at("n1").disk.begin();
        cluster.tick("n1");
        assertThat(cluster.raft("n1").term()).isEqualTo(6);
        cluster.persist("n1");
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.CANDIDATE);
        cluster.persist("n1");
        assertThat(cluster.raft("n1").roleName()).isEqualTo(RoleName.LEADER);
    }

    /**
     * n1 asks for pre-votes and then votes for n2. When the pre-votes are granted, n1 must not
     * campaign.
     */
    @Test
    void preCandidateAbandonsCampaignAfterVoting() {
        TestCluster cluster = TestCluster.of("n1@1", "n2@1", "n3@1");
        cluster.skip(TestCluster.ELECTION_TIMEOUT);
        cluster.turn("n1", raft -> {});
        List<PreVote> asked = cluster.take(PreVote.class);
        cluster.step(requestVote("n2", "n1", 1, cluster.log()));
        asked.forEach(cluster::step);
        cluster.take(PreVoteReply.class).forEach(cluster::step);
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
        assertThat(cluster.raft("n1").vote()).isEqualTo(TestCluster.id("n2"));
    }

    @Test
    void refusingVoteKeepsElectionTimer() {
        TestCluster cluster = TestCluster.of("n1: 1 1", "n2", "n3");
        long due = cluster.raft("n1").nextTick();
        cluster.skip(1);
        cluster.step(requestVote("n2", "n1", 2, cluster.log()));
        assertThat(cluster.raft("n1").nextTick()).isEqualTo(due);
    }

    @Test
    void newLeaderSendsNoopAndThenHeartbeats() {
        TestCluster cluster = candidacy(3);
        vote(cluster, "n2", VoteReason.GRANTED);
        assertThat(cluster.take(AppendEntries.class))
                .hasSize(2)
                .allSatisfy(m -> assertThat(m.entries())
                        .singleElement()
                        .satisfies(e -> assertThat(e.type()).isEqualTo(EntryType.NOOP)));
        for (int beat = 0; beat < 3; beat++) {
            cluster.skip(TestCluster.HEARTBEAT);
            cluster.turn("n1", raft -> {});
            assertThat(cluster.take(AppendEntries.class))
                    .extracting(m -> m.to().node())
                    .containsExactly("n2", "n3");
        }
    }

    @Test
    void nonVoterNeverCampaigns() {
        Configuration others = TestCluster.members(List.of("n2", "n3"));
        TermLog log = TermLog.of(others);
        Raft n1 = new Raft(
                N1,
                TestCluster.SETTINGS,
                bound -> 0,
                new StoredState(HardState.NONE, null, log.summary()),
                0);
        n1.step(timeoutNow(TestCluster.id("n2"), N1, 0));
        for (int i = 1; i <= 5; i++) {
            n1.advance(n1.nextTick(), 0);
            assertThat(n1.ready(true).messages()).isEmpty();
        }
        assertThat(n1.term()).isZero();
        assertThat(n1.nextTick()).isEqualTo(6 * TestCluster.SETTINGS.electionTimeout());
    }

    /** The node may have voted in this term and then lost the disk that recorded the vote. */
    @Test
    void nodeThatWasNeverMemberDoesNotVote() {
        TermLog log = TermLog.of(TestCluster.members(List.of("n2", "n3")));
        Raft n1 = new Raft(
                N1,
                TestCluster.SETTINGS,
                bound -> 0,
                new StoredState(HardState.NONE, null, log.summary()),
                0);
        n1.step(requestVote("n2", "n1", 1, log));
        Write write = n1.ready(true).write();
        assertThat(write).isEqualTo(new Write(1, new HardState(1, null), null, List.of()));
        n1.persisted(1);
        assertThat(n1.ready(true).messages())
                .containsExactly(
                        new VoteReply(N1, TestCluster.id("n2"), 1, VoteReason.NOT_A_MEMBER));
        n1.advance(TestCluster.SETTINGS.electionTimeout(), 0);
        n1.step(Messages.preVote("n2", "n1", 2, log));
        assertThat(n1.ready(true).messages())
                .containsExactly(
                        new PreVoteReply(N1, TestCluster.id("n2"), 1, 2, VoteReason.NOT_A_MEMBER));
    }

    /** A learner grants its vote when asked, but the candidate does not count that vote. */
    @Case({"S5", "S32/quorum"})
    @Test
    void learnerVoteDoesNotCount() {
        List<Member> all = TestCluster.members(List.of("n1", "n2", "n3")).members();
        TermLog log = TermLog.of(new Configuration(
                new Configuration.Group(all.subList(0, 2), all.subList(2, 3)), null));
        Raft n1 = new Raft(
                N1,
                TestCluster.SETTINGS,
                bound -> 0,
                new StoredState(HardState.NONE, null, log.summary()),
                0);
        n1.step(timeoutNow(TestCluster.id("n2"), N1, 0));
        n1.ready(true);
        n1.persisted(1);
        assertThat(n1.ready(true).messages()).extracting(m -> m.to().node()).containsExactly("n2");
        n1.step(new VoteReply(TestCluster.id("n3"), N1, 1, VoteReason.GRANTED));
        assertThat(n1.roleName()).isEqualTo(RoleName.CANDIDATE);
        Raft n3 = new Raft(
                TestCluster.id("n3"),
                TestCluster.SETTINGS,
                b -> 0,
                new StoredState(HardState.NONE, null, log.summary()),
                0);
        n3.step(requestVote("n1", "n3", 1, log));
        assertThat(n3.vote()).isEqualTo(N1);
    }

    /** The candidate may be a member of a configuration that the voter has not received yet. */
    @Test
    void votesForUnknownCandidateOnlyIfItsLogIsUpToDate() {
        TestCluster cluster = TestCluster.of("n1: 1", "n2", "n3");
        cluster.step(requestVote("n9", "n1", 5, cluster.log()));
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
        cluster.step(requestVote("n9", "n1", 5, cluster.log(1)));
        assertThat(cluster.raft("n1").term()).isEqualTo(5);
        assertThat(cluster.raft("n1").vote()).isEqualTo(TestCluster.id("n9"));
    }
}
