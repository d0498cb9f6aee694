package io.raftd.raft;

import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.requestVote;
import static io.raftd.raft.TestCluster.ELECTION_TIMEOUT;
import static io.raftd.raft.TestCluster.HEARTBEAT;
import static io.raftd.raft.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.ReadIndexReply;
import io.raftd.raft.model.Message.ReadIndexRequest;
import io.raftd.raft.model.Message.TimeoutNow;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the read lease, with which a leader serves reads without contacting a quorum each time
 * (Raft dissertation 6.4.1).
 */
class ReadLeaseTest {
    /** The lease duration in ms. It is longer than an election timeout. */
    private static final long PROMISED = 3_000;

    private static final ReadLease LEASE = new ReadLease(PROMISED, 250_000);

    /** How long the leader may rely on the lease, in ms, allowing for 25% clock drift. */
    private static final long TRUSTED = 2_400;

    private final TestCluster cluster = TestCluster.of(3);

    /** Elects n1, commits a configuration with the lease, and lets a heartbeat renew the lease. */
    private void leased(TestCluster some) {
        some.elect("n1");
        some.elapse(HEARTBEAT);
        assertThat(some.lease("n1", LEASE)).isEqualTo(ChangeOutcome.STARTED);
        some.settle();
        some.elapse(2 * HEARTBEAT);
    }

    private boolean answersAtOnce(String leader) {
        return answersAtOnce(cluster, leader);
    }

    private static boolean answersAtOnce(TestCluster some, String leader) {
        some.network.clear();
        long read = some.read(leader);
        return some.answer(leader, read) != null;
    }

    @Test
    void leasedReadSendsNoMessages() {
        leased(cluster);
        cluster.network.clear();
        long read = cluster.read("n1");
        assertThat(cluster.answer("n1", read))
                .isEqualTo(new ReadGrant(read, cluster.raft("n1").commit()));
        assertThat(cluster.network).isEmpty();
    }

    @Test
    void readNeedsQuorumAfterLeaseIsDisabled() {
        leased(cluster);
        cluster.lease("n1", null);
        assertThat(answersAtOnce("n1")).isFalse();
        cluster.elapse(2 * HEARTBEAT);
        assertThat(answersAtOnce("n1")).isFalse();
        assertThat(cluster.raft("n1").configuration().lease()).isNull();
    }

    @Test
    void followerReadNeedsOneRoundTrip() {
        leased(cluster);
        cluster.network.clear();
        long read = cluster.read("n2");
        cluster.take(ReadIndexRequest.class).forEach(cluster::step);
        assertThat(cluster.network).hasOnlyElementsOfType(ReadIndexReply.class);
        cluster.settle();
        assertThat(cluster.answer("n2", read))
                .isEqualTo(new ReadGrant(read, cluster.raft("n1").commit()));
    }

    @Test
    void singleVoterAlwaysHoldsLease() {
        TestCluster one = TestCluster.of(1);
        leased(one);
        assertThat(answersAtOnce(one, "n1")).isTrue();
    }

    @Test
    void leaseStartsWithHeartbeatAfterCommit() {
        cluster.elect("n1");
        cluster.elapse(HEARTBEAT);
        cluster.lease("n1", LEASE);
        cluster.lose(m -> m instanceof AppendReply);
        cluster.settle();
        assertThat(answersAtOnce("n1")).isFalse();
        cluster.heal();
        cluster.settle();
        cluster.elapse(2 * HEARTBEAT);
        assertThat(answersAtOnce("n1")).isTrue();
    }

    @Test
    void uncommittedChangeSuspendsLease() {
        leased(cluster);
        cluster.lose(m -> true);
        cluster.change("n1", List.of("n1", "n2", "n3"), List.of("n4"));
        assertThat(answersAtOnce("n1")).isFalse();
    }

    /**
     * A heartbeat that was sent before the membership change cannot renew the lease under the new
     * configuration.
     */
    @Test
    void membershipChangeSuspendsLeaseUntilRenewed() {
        leased(cluster);
        cluster.join("n4");
        cluster.change("n1", List.of("n1", "n2", "n3"), List.of("n4"));
        cluster.settle();
        cluster.lose(m -> m instanceof AppendEntries a && a.entries().isEmpty());
        cluster.propose("n1", "x");
        cluster.settle();
        assertThat(cluster.raft("n1").commit()).isEqualTo(cluster.raft("n1").lastIndex());
        assertThat(answersAtOnce("n1")).isFalse();
        cluster.heal();
        cluster.elapse(2 * HEARTBEAT);
        assertThat(answersAtOnce("n1")).isTrue();
    }

    /** The lease starts when the heartbeat is sent, no matter how late the replies arrive. */
    @Case("S8/lease")
    @Test
    void leaseExpiresEarlyToAllowForDrift() {
        leased(cluster);
        cluster.network.clear();
        cluster.tick("n1");
        List<AppendEntries> round = cluster.take(AppendEntries.class);
        cluster.skip(300);
        round.forEach(cluster::step);
        cluster.take(AppendReply.class).forEach(cluster::step);
        pass(TRUSTED - 301, () -> hears("n2", 1));
        assertThat(answersAtOnce("n1")).isTrue();
        cluster.skip(1);
        assertThat(answersAtOnce("n1")).isFalse();
    }

    /**
     * Advances time in heartbeat intervals. Each step runs {@code hears} and drops n1's messages.
     */
    private void pass(long ms, Runnable hears) {
        for (long left = ms; left > 0; left -= HEARTBEAT) {
            cluster.skip(Math.min(HEARTBEAT, left));
            cluster.turn("n1", raft -> {});
            hears.run();
            cluster.network.clear();
        }
    }

    /**
     * Simulates the peer answering an old heartbeat from n1. Such a reply cannot renew the lease.
     */
    private void hears(String peer, long match) {
        hears(peer, match, 0);
    }

    /** Delivers the peer's reply to the latest AppendEntries that n1 sent to that peer. */
    private void hearsFreshReply(String peer, long match) {
        List<AppendEntries> sent = cluster.take(AppendEntries.class, m -> m.to().equals(id(peer)));
        hears(peer, match, sent.getLast().round());
    }

    private void hears(String peer, long match, long round) {
        Raft n1 = cluster.raft("n1");
        cluster.step(appendReply(id(peer), n1.self(), n1.term(), match, round));
    }

    /** The lease outlasts the election timeout here. */
    @Case("S7")
    @Test
    void followersElectNoLeaderDuringLease() {
        leased(cluster);
        cluster.crash("n1");
        long until = cluster.now() + PROMISED * TestCluster.MS;
        cluster.elapse(PROMISED - 2 * HEARTBEAT);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.FOLLOWER);
        Raft n3 = cluster.raft("n3");
        cluster.step(new PreVote(id("n2"), id("n3"), 2, 99, 1));
        cluster.step(requestVote(id("n2"), id("n3"), 2, 99, 1, false));
        assertThat(cluster.take(PreVoteReply.class))
                .singleElement()
                .extracting(PreVoteReply::reason)
                .isEqualTo(VoteReason.LEADER_ALIVE);
        assertThat(cluster.take(VoteReply.class))
                .singleElement()
                .extracting(VoteReply::reason)
                .isEqualTo(VoteReason.LEADER_ALIVE);
        assertThat(n3.term()).isEqualTo(1);
        cluster.elapse(2 * ELECTION_TIMEOUT + 2 * HEARTBEAT);
        assertThat(cluster.leader()).isNotNull();
        assertThat(cluster.now()).isGreaterThan(until);
    }

    /**
     * A follower must extend its election timer as soon as it receives the configuration that
     * enables the lease.
     */
    @Test
    void followerHonorsNewLeaseImmediately() {
        cluster.elect("n1");
        cluster.elapse(HEARTBEAT);
        cluster.lease("n1", LEASE);
        cluster.settle();
        cluster.crash("n1");
        cluster.elapse(PROMISED - 1);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.FOLLOWER);
    }

    @Case("S7")
    @Test
    void restartedVoterHonorsLease() {
        leased(cluster);
        cluster.crash("n1");
        cluster.crash("n3");
        cluster.start("n3");
        cluster.elapse(PROMISED - 1);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(RoleName.FOLLOWER);
        cluster.step(new PreVote(id("n2"), id("n3"), 2, 99, 1));
        assertThat(cluster.take(PreVoteReply.class))
                .singleElement()
                .extracting(PreVoteReply::reason)
                .isEqualTo(VoteReason.LEADER_ALIVE);
    }

    @Case("S7")
    @Test
    void leaseDisablesFastFailover() {
        leased(cluster);
        cluster.crash("n1");
        cluster.turn("n2", raft -> raft.gone(id("n1")));
        cluster.turn("n3", raft -> raft.gone(id("n1")));
        cluster.elapse(ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isNull();
        assertThat(cluster.raft("n2").term()).isEqualTo(1);
        assertThat(cluster.raft("n2").roleName()).isEqualTo(RoleName.FOLLOWER);
    }

    /**
     * A delayed TimeoutNow can get its recipient elected at any time, without the leader knowing.
     */
    @Case("S34")
    @Test
    void timeoutNowDisablesLeaseForRestOfTerm() {
        leased(cluster);
        cluster.lose(m -> m instanceof TimeoutNow);
        cluster.turn("n1", raft -> raft.transferLeadership(id("n2")));
        cluster.settle();
        assertThat(answersAtOnce("n1")).isFalse();
        cluster.elapse(2 * ELECTION_TIMEOUT);
        assertThat(cluster.raft("n1").canPropose()).isTrue();
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
        assertThat(answersAtOnce("n1")).isFalse();
    }

    /** A learner's reply cannot prevent an election. */
    @Case("S32")
    @Test
    void learnersDoNotRenewLease() {
        leased(cluster);
        cluster.join("n4");
        cluster.change("n1", List.of("n1", "n2", "n3"), List.of("n4"));
        cluster.settle();
        cluster.elapse(2 * HEARTBEAT);
        assertThat(answersAtOnce("n1")).isTrue();
        long last = cluster.raft("n1").lastIndex();
        pass(TRUSTED, () -> {
            hears("n2", 1);
            hearsFreshReply("n4", last);
        });
        assertThat(answersAtOnce("n1")).isFalse();
    }

    /**
     * A follower that has not stored the lease configuration would forget the lease if it
     * restarted.
     */
    @Case("S32")
    @Test
    void followerRenewsLeaseOnlyOnceItIsDurable() {
        leased(cluster);
        long before = cluster.raft("n1").lastIndex();
        cluster.lease("n1", new ReadLease(PROMISED, 1));
        cluster.persist("n1");
        hears("n3", before + 1);
        assertThat(cluster.raft("n1").commit()).isEqualTo(before + 1);
        pass(HEARTBEAT, () -> hearsFreshReply("n2", before));
        assertThat(answersAtOnce("n1")).isFalse();
        pass(HEARTBEAT, () -> hearsFreshReply("n2", before + 1));
        assertThat(answersAtOnce("n1")).isTrue();
    }

    /**
     * A quorum can confirm a heartbeat before the lease configuration is committed. This is because
     * the leader counts towards a heartbeat's quorum immediately, but towards a commit only after
     * writing the entry to its disk.
     */
    @Case("S32")
    @Test
    void uncommittedLeaseIsNotRenewed() {
        leased(cluster);
        long last = cluster.raft("n1").lastIndex() + 1;
        cluster.lease("n1", new ReadLease(PROMISED, 1));
        pass(HEARTBEAT, () -> hearsFreshReply("n2", last));
        assertThat(cluster.raft("n1").commit()).isEqualTo(last - 1);
        assertThat(answersAtOnce("n1")).isFalse();
        cluster.persist("n1");
        assertThat(cluster.raft("n1").commit()).isEqualTo(last);
        assertThat(answersAtOnce("n1")).isFalse();
        pass(HEARTBEAT, () -> hearsFreshReply("n2", last));
        assertThat(answersAtOnce("n1")).isTrue();
    }

    /**
     * An earlier leader proposed a configuration that disables the lease. Only n2 received that
     * configuration, and n2 still uses it.
     */
    @Case("S32")
    @Test
    void followerWithLaterConfigurationDoesNotRenewLease() {
        TestCluster five = TestCluster.of(5);
        leased(five);
        five.lose(m -> !m.to().node().equals("n2") && !m.to().node().equals("n1"));
        five.lease("n1", null);
        five.settle();
        assertThat(five.raft("n2").configuration().lease()).isNull();
        five.crash("n1");
        five.heal();
        five.isolate("n2");
        five.elapse(2 * PROMISED + 5 * ELECTION_TIMEOUT);
        String leader = five.leader();
        assertThat(leader).isNotNull().isNotEqualTo("n1");
        assertThat(answersAtOnce(five, leader)).isTrue();

        String other = leader.equals("n3") ? "n4" : "n3";
        five.lose(m -> m.to().node().equals(other)
                || m.from().node().equals(other)
                || m.to().node().equals("n2")
                        && m instanceof AppendEntries a
                        && !a.entries().isEmpty());
        five.elapse(TRUSTED + ELECTION_TIMEOUT);
        assertThat(five.leader()).isEqualTo(leader);
        assertThat(five.raft("n2").configuration().lease()).isNull();
        assertThat(answersAtOnce(five, leader)).isFalse();
    }

    @Test
    void rejectsDurationOrDriftOutOfRange() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ReadLease(9, 1))
                .withMessage("a read lease of 9 ms is outside the valid range 10 ms to 600000 ms");
        assertThatIllegalArgumentException().isThrownBy(() -> new ReadLease(600_001, 1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ReadLease(10, 0))
                .withMessage("a clock drift of 0 ppm is outside the valid range 1 to 10000000");
        assertThatIllegalArgumentException().isThrownBy(() -> new ReadLease(10, 10_000_001));
    }

    /**
     * For example, if a voter's clock runs 25% faster than the leader's, the voter counts 3,000 ms
     * while the leader counts only 2,400 ms.
     */
    @ParameterizedTest
    @CsvSource({"3000, 250000, 2400", "1000, 1, 999", "1000, 10000, 990", "600000, 10000000, 54545"
    })
    void leaderSubtractsDriftFromDuration(long ms, long drift, long trusted) {
        ReadLease lease = new ReadLease(ms, drift);
        assertThat(lease.promised()).isEqualTo(ms * TestCluster.MS);
        assertThat(lease.trusted()).isEqualTo(trusted * TestCluster.MS);
    }
}
