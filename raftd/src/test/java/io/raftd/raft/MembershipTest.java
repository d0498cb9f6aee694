package io.raftd.raft;

import static io.raftd.raft.PlainMessages.appendReply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Ready;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests membership changes (Raft dissertation, chapter 4). Most tests start with the voters n1, n2
 * and n3, led by n1.
 */
class MembershipTest {
    private static final List<String> THREE = List.of("n1", "n2", "n3");
    private static final List<String> FOUR = List.of("n1", "n2", "n3", "n4");

    private final TestCluster cluster = TestCluster.of(3);

    @BeforeEach
    void lead() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
    }

    private void admit(String node) {
        cluster.join(node);
        assertThat(cluster.change("n1", THREE, List.of(node))).isEqualTo(ChangeOutcome.STARTED);
        cluster.elapse(TestCluster.HEARTBEAT);
    }

    private List<Entry> configurations(String node) {
        return cluster.at(node).disk.log().entries().stream()
                .filter(e -> e.type() == EntryType.CONFIGURATION)
                .toList();
    }

    @Test
    void learnerIsAddedWithOneEntryAndReceivesWholeLog() {
        TestReplica n4 = cluster.join("n4");
        cluster.change("n1", THREE, List.of("n4"));
        assertThat(cluster.raft("n1").configurationIndex())
                .isEqualTo(cluster.raft("n1").lastIndex());
        assertThat(cluster.raft("n1").configuration().isJoint()).isFalse();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(configurations("n1")).hasSize(2);
        assertThat(n4.applied).isEqualTo(cluster.at("n1").applied);
        cluster.propose("n1", "x");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(n4.applied).isEqualTo(cluster.at("n1").applied);
    }

    @Test
    void voterChangeEntersAndLeavesJointConfiguration() {
        admit("n4");
        assertThat(cluster.change("n1", FOUR, List.of())).isEqualTo(ChangeOutcome.STARTED);
        assertThat(cluster.raft("n1").configuration().isJoint()).isTrue();
        assertThat(cluster.raft("n1").configuration().old()).isNotNull();
        cluster.elapse(TestCluster.HEARTBEAT);
        for (String node : FOUR) {
            assertThat(cluster.raft(node).configuration().isJoint()).isFalse();
            assertThat(cluster.voters(node)).isEqualTo(FOUR);
            assertThat(cluster.raft(node).commit())
                    .isGreaterThanOrEqualTo(cluster.raft(node).configurationIndex());
        }
        assertThat(configurations("n1")).hasSize(4);
    }

    @Test
    void anAddressIsChangedByOneEntry() {
        Configuration before = cluster.raft("n1").configuration();
        List<Member> moved = before.current().voters().stream()
                .map(m -> m.replica().node().equals("n2")
                        ? new Member(m.replica(), "elsewhere:1")
                        : m)
                .toList();
        cluster.turn(
                "n1",
                raft -> raft.changeMembership(new Configuration.Group(moved, List.of()), null, 1));
        assertThat(cluster.raft("n1").configuration().isJoint()).isFalse();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").configuration().current().voters()).isEqualTo(moved);
        assertThat(cluster.raft("n3").configuration().removed()).isEmpty();
    }

    /** Neither the old voters nor the new voters can commit an entry on their own. */
    @Case("S31")
    @ParameterizedTest
    @CsvSource({"n2, n3", "n4, n5"})
    void aJointConfigurationNeedsAMajorityOfEachHalf(String one, String other) {
        admit("n4");
        cluster.join("n5");
        cluster.change("n1", THREE, List.of("n4", "n5"));
        cluster.elapse(TestCluster.HEARTBEAT);
        long before = cluster.raft("n1").commit();

        cluster.lose(m -> List.of(one, other).contains(m.to().node()));
        cluster.change("n1", List.of("n1", "n4", "n5"), List.of());
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").commit()).isEqualTo(before);

        cluster.heal();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.voters("n1")).containsExactly("n1", "n4", "n5");
        assertThat(cluster.raft("n1").configuration().isJoint()).isFalse();
        assertThat(cluster.raft("n1").configuration().removed())
                .containsExactly(TestCluster.id("n2"), TestCluster.id("n3"));
    }

    /** Without this rule, Raft's original algorithm for single-server changes had a safety bug. */
    @Case("S28")
    @Test
    void rejectsChangeBeforeFirstCommitOfTerm() {
        cluster.lose(m -> m instanceof AppendEntries && m.from().node().equals("n2"));
        cluster.elect("n2");
        assertThat(cluster.change("n2", THREE, List.of("n9")))
                .isEqualTo(ChangeOutcome.NO_OWN_COMMIT);
        assertThat(configurations("n2")).hasSize(1);
        cluster.heal();
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.join("n9");
        assertThat(cluster.change("n2", THREE, List.of("n9"))).isEqualTo(ChangeOutcome.STARTED);
    }

    @Case("S31")
    @Test
    void allowsOneChangeAtATime() {
        cluster.join("n4");
        cluster.join("n5");
        assertThat(cluster.change("n2", THREE, List.of("n4"))).isEqualTo(ChangeOutcome.NOT_LEADER);
        cluster.change("n1", THREE, List.of("n4"));
        assertThat(cluster.change("n1", THREE, List.of("n4", "n5")))
                .isEqualTo(ChangeOutcome.IN_PROGRESS);
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.change("n1", FOUR, List.of());
        assertThat(cluster.change("n1", THREE, List.of())).isEqualTo(ChangeOutcome.IN_PROGRESS);
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.change("n1", FOUR, List.of("n5"))).isEqualTo(ChangeOutcome.STARTED);
    }

    /**
     * Requests a change after the joint configuration is committed, but before the leader appends
     * the final configuration.
     */
    @Case("S31")
    @Test
    void rejectsChangeWhileConfigurationIsJoint() {
        admit("n4");
        cluster.change("n1", FOUR, List.of());
        cluster.lose(m -> m.to().node().equals("n1"));
        cluster.settle();
        Raft n1 = cluster.raft("n1");
        long joint = n1.configurationIndex();
        cluster.turn("n1", raft -> {
            for (String peer : List.of("n2", "n3")) {
                raft.step(appendReply(TestCluster.id(peer), raft.self(), raft.term(), joint, 0));
            }
            assertThat(raft.commit()).isEqualTo(joint);
            assertThat(raft.configuration().isJoint()).isTrue();
            assertThat(raft.changeMembership(raft.configuration().current(), null, 1))
                    .isEqualTo(ChangeOutcome.IN_PROGRESS);
        });
        assertThat(n1.configuration().isJoint()).isFalse();
    }

    @Case("S31")
    @Test
    void rejectsConfigurationWithoutVoters() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.change("n1", List.of(), List.of("n1")))
                .withMessage("a configuration without voters");
    }

    @Case("S31")
    @Test
    void newLeaderCompletesJointChange() {
        admit("n4");
        cluster.lose(m -> m.from().node().equals("n1") && m.to().node().equals("n3"));
        cluster.change("n1", FOUR, List.of());
        Ready joint = cluster.turn("n1", raft -> {});
        assertThat(joint.messages()).isEmpty();
        cluster.network.removeIf(m -> !(m instanceof AppendEntries));
        List.copyOf(cluster.take(AppendEntries.class)).forEach(cluster::step);
        cluster.crash("n1");
        cluster.network.clear();
        cluster.heal();
        cluster.settle();
        cluster.elect("n2");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n2").configuration().isJoint()).isFalse();
        assertThat(cluster.voters("n3")).isEqualTo(FOUR);
    }

    @Test
    void sendsNothingToRemovedMember() {
        cluster.change("n1", List.of("n1", "n2"), List.of());
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.voters("n1")).containsExactly("n1", "n2");
        List<Message> sent = new ArrayList<>();
        cluster.lose(m -> m.to().node().equals("n3") && sent.add(m));
        cluster.propose("n1", "x");
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(sent).isEmpty();
        assertThat(cluster.raft("n1").peers()).hasSize(1);
    }

    /** A new member would reject the newest entries, because it lacks the entries before them. */
    @Test
    void probesNewMemberBeforeSendingEntries() {
        cluster.join("n4");
        cluster.change("n1", THREE, List.of("n4"));
        cluster.propose("n1", "x");
        assertThat(cluster.take(AppendEntries.class, m -> m.to().node().equals("n4")))
                .isNotEmpty()
                .allSatisfy(m -> assertThat(m.entries()).isEmpty());
    }

    @Case("S29")
    @Test
    void removedLeaderDoesNotCountItself() {
        cluster.isolate("n3");
        long before = cluster.raft("n1").commit();
        cluster.change("n1", List.of("n2", "n3"), List.of());
        cluster.settle();
        assertThat(cluster.raft("n2").lastIndex()).isEqualTo(cluster.raft("n1").lastIndex());
        assertThat(cluster.raft("n1").commit()).isEqualTo(before);
    }

    @Case("S29")
    @Test
    void removedLeaderIsReplacedImmediately() {
        cluster.change("n1", List.of("n2", "n3"), List.of());
        cluster.settle();
        Raft n1 = cluster.raft("n1");
        assertThat(n1.roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(n1.commit()).isEqualTo(n1.configurationIndex());
        assertThat(n1.configuration().removed()).containsExactly(n1.self());
        assertThat(cluster.leader()).isIn("n2", "n3");
        assertThat(n1.canPropose()).isFalse();
        long term = cluster.raft("n2").term();
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(n1.roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n2").term()).isEqualTo(term);
        cluster.propose(String.valueOf(cluster.leader()), "x");
        cluster.settle();
        assertThat(cluster.raft("n2").commit()).isEqualTo(cluster.raft("n2").lastIndex());
    }

    /** The followers must learn of the commit even if the TimeoutNow is lost. */
    @Case("S29")
    @Test
    void removedLeaderAnnouncesCommitBeforeSteppingDown() {
        cluster.lose(m -> m instanceof Message.TimeoutNow);
        cluster.change("n1", List.of("n2", "n3"), List.of());
        cluster.settle();
        assertThat(cluster.leader()).isNull();
        Raft n2 = cluster.raft("n2");
        assertThat(n2.configuration().isJoint()).isFalse();
        assertThat(n2.commit()).isEqualTo(n2.configurationIndex());
    }

    /**
     * Only n1 has the entry that removes n1. Because n2's log is shorter, n2 cannot get n1's vote.
     * So n1 must become leader once more.
     */
    @Case("S29")
    @Test
    void removedVoterCanLeadToCommitItsRemoval() {
        TestCluster two = TestCluster.of(2);
        two.elect("n1");
        two.elapse(TestCluster.HEARTBEAT);
        two.change("n1", List.of("n2"), List.of());
        two.take(AppendEntries.class).forEach(two::step);
        two.persist("n2");
        two.lose(m ->
                m instanceof AppendEntries a && a.entries().stream().anyMatch(e -> e.index() > 3));
        two.settle();
        assertThat(two.raft("n1").configuration().isJoint()).isFalse();
        assertThat(two.raft("n2").configuration().isJoint()).isTrue();
        two.crash("n1");
        two.start("n1");
        two.heal();
        two.elapse(6 * TestCluster.ELECTION_TIMEOUT);
        assertThat(two.leader()).isEqualTo("n2");
        assertThat(two.voters("n2")).containsExactly("n2");
        assertThat(two.raft("n2").configuration().isJoint()).isFalse();
        assertThat(two.raft("n1").roleName()).isEqualTo(RoleName.FOLLOWER);
        two.propose("n2", "x");
        two.settle();
        assertThat(two.raft("n2").commit()).isEqualTo(two.raft("n2").lastIndex());
    }

    /** After the restart, n2 no longer knows that its promotion to voter was committed. */
    @Case("S29")
    @Test
    void removedVoterCanLeadAfterForgettingCommitIndex() {
        TestCluster two = TestCluster.of(1);
        two.elect("n1");
        two.elapse(TestCluster.HEARTBEAT);
        two.join("n2");
        two.change("n1", List.of("n1"), List.of("n2"));
        two.elapse(TestCluster.HEARTBEAT);
        two.change("n1", List.of("n1", "n2"), List.of());
        two.elapse(TestCluster.HEARTBEAT);
        two.turn("n1", raft -> raft.transferLeadership(TestCluster.id("n2")));
        two.settle();
        two.elapse(TestCluster.HEARTBEAT);
        assertThat(two.leader()).isEqualTo("n2");
        long joint = two.raft("n2").lastIndex() + 1;
        two.lose(m -> m instanceof AppendEntries a
                && a.entries().stream().anyMatch(e -> e.index() > joint));
        two.change("n2", List.of("n1"), List.of());
        two.elapse(TestCluster.HEARTBEAT);
        assertThat(two.raft("n2").configurationIndex()).isEqualTo(joint + 1);
        assertThat(two.raft("n1").configurationIndex()).isEqualTo(joint);
        two.crash("n2");
        two.start("n2");
        assertThat(two.raft("n2").commit()).isEqualTo(1);
        two.heal();
        two.elapse(6 * TestCluster.ELECTION_TIMEOUT);
        assertThat(two.leader()).isEqualTo("n1");
        assertThat(two.voters("n1")).containsExactly("n1");
        assertThat(two.raft("n1").configuration().isJoint()).isFalse();
    }

    /**
     * n3 campaigns because it does not know that it was removed. n1 and n2 must not vote for n3.
     */
    @Case("S30")
    @Test
    void nodeRemovedDuringPartitionDoesNotDisruptCluster() {
        cluster.isolate("n3");
        cluster.change("n1", List.of("n1", "n2"), List.of());
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.voters("n2")).containsExactly("n1", "n2");
        long term = cluster.raft("n1").term();
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        cluster.heal();
        cluster.elapse(100 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").term()).isEqualTo(term);
        assertThat(cluster.raft("n3").term()).isEqualTo(term);
    }

    @Test
    void truncationRevertsToPreviousConfiguration() {
        cluster.isolate("n1");
        cluster.join("n4");
        cluster.change("n1", THREE, List.of("n4"));
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n1").configuration().member(TestCluster.id("n4")))
                .isNotNull();
        cluster.heal();
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n1").configuration().member(TestCluster.id("n4")))
                .isNull();
        assertThat(cluster.raft("n1").configurationIndex()).isEqualTo(1);
        assertThat(cluster.at("n4").applied).isEmpty();
    }

    @Case("S32")
    @Test
    void restartedLearnerNeverCampaigns() {
        admit("n4");
        cluster.crash("n4");
        cluster.start("n4");
        List.of("n1", "n2", "n3").forEach(cluster::crash);
        cluster.elapse(20 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n4").roleName()).isEqualTo(RoleName.FOLLOWER);
        assertThat(cluster.raft("n4").term()).isEqualTo(1);
        assertThat(cluster.raft("n4").configuration().isVoter(TestCluster.id("n4")))
                .isFalse();
        List.of("n1", "n2", "n3").forEach(cluster::start);
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isNotNull();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.at("n4").applied)
                .isEqualTo(cluster.at(String.valueOf(cluster.leader())).applied);
    }

    @Test
    void demotedVoterKeepsReplicating() {
        cluster.change("n1", List.of("n1", "n2"), List.of("n3"));
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").configuration().removed()).isEmpty();
        cluster.propose("n1", "x");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    @Test
    void demotedLeaderStepsDown() {
        cluster.change("n1", List.of("n2", "n3"), List.of("n1"));
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.leader()).isIn("n2", "n3");
        assertThat(cluster.raft("n1").configuration().removed()).isEmpty();
        assertThat(cluster.raft("n1").leader())
                .isEqualTo(TestCluster.id(String.valueOf(cluster.leader())));
    }

    @Case("S34/members")
    @Test
    void leadershipIsNotTransferredToDepartingVoter() {
        cluster.isolate("n2");
        cluster.change("n1", List.of("n1", "n2"), List.of("n3"));
        assertThat(cluster.raft("n1").configuration().isJoint()).isTrue();
        cluster.turn(
                "n1",
                raft -> assertThat(raft.transferLeadership(TestCluster.id("n3")))
                        .isEqualTo(TransferOutcome.NOT_A_VOTER));
        cluster.settle();
        cluster.turn(
                "n1",
                raft -> assertThat(raft.transferLeadership(null))
                        .isEqualTo(TransferOutcome.STARTED));
        assertThat(cluster.take(Message.TimeoutNow.class)).isEmpty();
        cluster.heal();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.leader()).isEqualTo("n2");
    }

    /** A membership change could demote the target of the transfer. */
    @Case("S34/members")
    @Test
    void rejectsChangeDuringLeadershipTransfer() {
        cluster.isolate("n2");
        cluster.turn(
                "n1",
                raft -> assertThat(raft.transferLeadership(TestCluster.id("n2")))
                        .isEqualTo(TransferOutcome.STARTED));
        assertThat(cluster.change("n1", List.of("n1", "n3"), List.of()))
                .isEqualTo(ChangeOutcome.HANDING_OVER);
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.change("n1", List.of("n1", "n3"), List.of()))
                .isEqualTo(ChangeOutcome.STARTED);
    }

    /**
     * A node does not vote until its own log lists it as a member. Promoting a learner earlier
     * would create a voter that cannot vote. A cluster that grows from one voter to two might then
     * be unable to elect a leader after a restart.
     */
    @Test
    void rejectsPromotionUntilLearnerHasConfiguration() {
        cluster.join("n4");
        cluster.lose(m -> m.to().node().equals("n4"));
        cluster.change("n1", THREE, List.of("n4"));
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.change("n1", FOUR, List.of()))
                .isEqualTo(ChangeOutcome.LEARNER_LACKS_CONFIGURATION);
        assertThat(cluster.change("n1", List.of("n1", "n2", "n9"), List.of()))
                .isEqualTo(ChangeOutcome.LEARNER_LACKS_CONFIGURATION);
        cluster.heal();
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.change("n1", FOUR, List.of())).isEqualTo(ChangeOutcome.STARTED);
    }

    @Test
    void growsFromOneToFiveVotersAndShrinksBack() {
        TestCluster grown = TestCluster.of(1);
        grown.elect("n1");
        for (int size = 2; size <= 5; size++) {
            List<String> voters = List.of("n1", "n2", "n3", "n4", "n5").subList(0, size);
            grown.join("n" + size);
            grown.change("n1", voters.subList(0, size - 1), List.of("n" + size));
            grown.elapse(TestCluster.HEARTBEAT);
            assertThat(grown.change("n1", voters, List.of())).isEqualTo(ChangeOutcome.STARTED);
            grown.elapse(TestCluster.HEARTBEAT);
            grown.propose("n1", "with " + size);
            grown.elapse(TestCluster.HEARTBEAT);
            assertThat(grown.voters("n" + size)).isEqualTo(voters);
        }
        for (int size = 4; size >= 1; size--) {
            grown.change("n1", List.of("n1", "n2", "n3", "n4").subList(0, size), List.of());
            grown.elapse(TestCluster.HEARTBEAT);
            assertThat(grown.raft("n1").configuration().current().voters()).hasSize(size);
        }
        grown.propose("n1", "alone");
        grown.settle();
        assertThat(grown.raft("n1").commit()).isEqualTo(grown.raft("n1").lastIndex());
        assertThat(grown.raft("n1").configuration().removed()).hasSize(4);
    }
}
