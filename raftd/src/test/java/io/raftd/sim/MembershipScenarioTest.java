package io.raftd.sim;

import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Demote;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Simulated membership changes, from the operator's request to the committed configuration. */
class MembershipScenarioTest {
    private final Scenario cluster = Scenario.of(3);

    private static Name name(SimNode node) {
        return new Name(node.id(), null);
    }

    private static CapturedReply<MembershipOutcome> ask(SimNode node, MembershipChange change) {
        CapturedReply<MembershipOutcome> reply = new CapturedReply<>();
        node.offer(new Input.ChangeMembers(change, null, false, false, reply));
        return reply;
    }

    private MembershipOutcome done(SimNode node, MembershipChange change) {
        CapturedReply<MembershipOutcome> reply = ask(node, change);
        cluster.await("the membership change is answered", SECOND, reply::isAnswered);
        return requireNonNull(reply.value(), () -> "refused: " + reply.refusal());
    }

    private static List<String> nodes(List<Member> members) {
        return members.stream().map(m -> m.replica().node()).toList();
    }

    @Test
    void aFollowerIsDemotedAndPromotedAgain() {
        SimNode leader = cluster.leader();
        SimNode other = cluster.followers().get(0);
        MembershipOutcome demoted = done(leader, new Demote(name(other)));
        assertThat(demoted.unchanged()).isFalse();
        assertThat(nodes(demoted.configuration().current().learners())).containsExactly(other.id());
        assertThat(demoted.before().voters()).isEqualTo(3);
        assertThat(demoted.after().voters()).isEqualTo(2);
        assertThat(demoted.index()).isEqualTo(status(leader).membership().index());
        assertThat(done(leader, new Demote(name(other))).unchanged()).isTrue();
        MembershipOutcome promoted = done(leader, new Promote(name(other)));
        assertThat(promoted.configuration().current().learners()).isEmpty();
        assertThat(promoted.configuration().isJoint()).isFalse();
        cluster.write();
    }

    @Test
    void leaderThatDemotesItselfReportsSuccess() {
        SimNode leader = cluster.leader();
        CapturedReply<MembershipOutcome> reply = ask(leader, new Demote(name(leader)));
        cluster.await("the membership change is answered", SECOND, reply::isAnswered);
        assertThat(nodes(requireNonNull(reply.value()).configuration().current().learners()))
                .containsExactly(leader.id());
        cluster.await(
                "another node leads",
                2 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() != null && cluster.leader() != leader);
        cluster.write();
    }

    /**
     * The leader stops replicating to a removed follower. The follower therefore cannot learn from
     * its log that the removal is committed, and needs a separate notification.
     */
    @Case("S30")
    @Test
    void removedFollowerIsNotifiedAndExits() {
        SimNode other = cluster.followers().get(0);
        long term = cluster.highestTerm();
        done(cluster.leader(), new Remove(name(other)));
        cluster.await("the removed node exits", 2 * LONGEST_TIMEOUT, () -> !other.isUp());
        assertThat(other.isOutside()).isTrue();
        assertThat(cluster.highestTerm()).isEqualTo(term);
        cluster.write();
    }

    @Case("S30")
    @Test
    void nodeRemovedWhileIsolatedExitsAfterReconnecting() {
        SimNode other = cluster.followers().get(0);
        long term = cluster.highestTerm();
        cluster.isolate(other);
        done(cluster.leader(), new Remove(name(other)));
        cluster.run(3 * LONGEST_TIMEOUT);
        assertThat(other.isUp()).isTrue();
        cluster.network().heal();
        cluster.await("the removed node exits", 2 * LONGEST_TIMEOUT, () -> !other.isUp());
        assertThat(other.isOutside()).isTrue();
        assertThat(cluster.highestTerm()).isEqualTo(term);
        cluster.write();
    }

    /** The leader commits its own removal, so it needs no peer's notice of that. */
    @Case("S30")
    @Test
    void removedLeaderExitsAlthoughNoPeerCanTellIt() {
        SimNode leader = cluster.leader();
        CapturedReply<MembershipOutcome> reply = ask(leader, new Remove(name(leader)));
        cluster.await("the removal is committed", SECOND, reply::isAnswered);
        cluster.isolate(leader);
        cluster.await("the removed leader exits", LONGEST_TIMEOUT, () -> !leader.isUp());
        assertThat(leader.isOutside()).isTrue();
    }

    /**
     * A leader that removes itself is still a member of the joint configuration. The leader may
     * exit only after the final configuration is committed.
     */
    @Case("S29")
    @Test
    void removedLeaderExitsOnlyAfterCommit() {
        SimNode leader = cluster.leader();
        long joint = lastIndex(leader) + 1;
        cluster.network()
                .drop(m -> m instanceof Message.AppendEntries a
                        && a.entries().stream().anyMatch(e -> e.index() > joint));
        CapturedReply<MembershipOutcome> reply = ask(leader, new Remove(name(leader)));
        cluster.await(
                "the leader leaves the joint configuration",
                SECOND,
                () -> status(leader).membership().index() > joint);
        cluster.run(3 * HEARTBEAT);
        assertThat(status(leader).log().commitIndex()).isEqualTo(joint);
        assertThat(reply.isAnswered()).isFalse();
        cluster.network().drop(m -> false);
        cluster.await("the removed leader exits", LONGEST_TIMEOUT, () -> !leader.isUp());
        assertThat(leader.isOutside()).isTrue();
        cluster.await(
                "another node leads", LONGEST_TIMEOUT, () -> cluster.world().leader() != null);
        cluster.write();
    }

    @Test
    void followerRejectsMembershipChange() {
        SimNode other = cluster.followers().get(0);
        CapturedReply<MembershipOutcome> reply = ask(other, new Demote(name(other)));
        cluster.run(HEARTBEAT);
        assertThat(reply.refusal()).isEqualTo(Reason.NOT_LEADER);
    }

    @Test
    void rejectsChangeThatLeavesNoReachableQuorum() {
        SimNode leader = cluster.leader();
        SimNode dead = cluster.followers().get(0);
        SimNode live = cluster.followers().get(1);
        dead.kill();
        cluster.run(ELECTION_TIMEOUT + HEARTBEAT);
        CapturedReply<MembershipOutcome> reply = ask(leader, new Remove(name(live)));
        cluster.await("the request is answered", SECOND, reply::isAnswered);
        assertThat(reply.refusal()).isEqualTo(Reason.UNSAFE);
        assertThat(done(leader, new Demote(name(dead))).after().working()).isEqualTo(2);
        cluster.write();
    }

    /**
     * The promotion would give the cluster three voters, one of them unreachable. Such a cluster
     * could not tolerate any further failure.
     */
    @Case("S33")
    @Test
    void unreachableLearnerIsNotPromoted() {
        SimNode leader = cluster.leader();
        SimNode gone = cluster.followers().get(0);
        Configuration members = requireNonNull(status(leader).membership().configuration());
        Member before = requireNonNull(members.member(Scenario.replica(gone)));
        done(leader, new Remove(name(gone)));
        cluster.await("the removed node exits", LONGEST_TIMEOUT, () -> !gone.isUp());
        ReplicaId nobody = new ReplicaId(gone.id(), new UUID(9, 9));
        done(leader, new AddLearner(new Member(nobody, before.address()), false, 0, false));
        cluster.write();
        cluster.run(Scenario.ELECTION_TIMEOUT);
        CapturedReply<MembershipOutcome> reply = ask(leader, new Promote(name(gone)));
        cluster.await("the request is answered", SECOND, reply::isAnswered);
        assertThat(reply.refusal()).isEqualTo(Reason.UNSAFE);
        cluster.run(3 * LONGEST_TIMEOUT);
        assertThat(cluster.leader()).isSameAs(leader);
        cluster.write();
    }

    @Test
    void leaderWithoutQuorumAppendsNoChange() {
        SimNode leader = cluster.leader();
        SimNode other = cluster.followers().get(0);
        cluster.isolate(leader);
        CapturedReply<MembershipOutcome> reply = ask(leader, new Demote(name(other)));
        cluster.await("the request is answered", 2 * LONGEST_TIMEOUT, reply::isAnswered);
        assertThat(reply.refusal()).isEqualTo(Reason.NO_LEADER);
        assertThat(status(leader).membership().index()).isEqualTo(1);
    }

    @Test
    void uncommittedChangeHasUnknownOutcomeAndCanBeRetried() {
        SimNode leader = cluster.leader();
        SimNode other = cluster.followers().get(0);
        cluster.network()
                .drop(m -> m instanceof Message.AppendEntries a && !a.entries().isEmpty());
        CapturedReply<MembershipOutcome> reply = ask(leader, new Demote(name(other)));
        cluster.await(
                "the leader proposes the change",
                SECOND,
                () -> status(leader).membership().index() > 1);
        CapturedReply<MembershipOutcome> second = ask(leader, new Demote(name(other)));
        cluster.run(HEARTBEAT);
        assertThat(second.refusal()).isEqualTo(Reason.BUSY);
        cluster.isolate(leader);
        cluster.await("the request is answered", 2 * LONGEST_TIMEOUT, reply::isAnswered);
        assertThat(reply.refusal()).isEqualTo(Reason.UNKNOWN);
        cluster.network().heal();
        cluster.await(
                "all nodes follow one leader", 4 * LONGEST_TIMEOUT, cluster::followsOneLeader);
        cluster.write();
        MembershipOutcome again = done(cluster.leader(), new Demote(name(other)));
        assertThat(nodes(again.configuration().current().learners())).containsExactly(other.id());
    }

    /**
     * Tests the simulated operator, which must promote a demoted node back to voter. A stale leader
     * still lists that node as a voter. If the operator trusted the stale leader, it would skip the
     * promotion. The cluster would then have fewer voters than the simulator assumes, and the
     * simulator could wipe too many of their disks.
     */
    @Test
    void operatorDoesNotTrustStaleLeader() {
        SimOperator operator = cluster.world().operator();
        SimNode deposed = cluster.leader();
        deposed.pause();
        cluster.await(
                "another node leads",
                4 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() != deposed);
        SimNode leader = cluster.leader();
        assertThat(operator.demote(deposed)).isTrue();
        cluster.await("the old leader is demoted", 4 * LONGEST_TIMEOUT, () -> {
            Configuration c = status(leader).membership().configuration();
            return c != null
                    && !c.isJoint()
                    && nodes(c.current().learners()).contains(deposed.id());
        });
        cluster.run(ELECTION_TIMEOUT);
        leader.kill();
        assertThat(cluster.leader()).isSameAs(deposed);
        operator.bringBack(deposed);
        cluster.run(4 * LONGEST_TIMEOUT);
        assertThat(operator.isIdle()).isFalse();

        leader.start();
        deposed.resume();
        cluster.await("the old leader is a voter again", 8 * LONGEST_TIMEOUT, operator::isIdle);
        Configuration last =
                requireNonNull(status(cluster.leader()).membership().configuration());
        assertThat(nodes(last.current().voters())).contains(deposed.id());
    }
}
