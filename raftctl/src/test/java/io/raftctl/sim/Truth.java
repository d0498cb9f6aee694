package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftd.names.MemberState;
import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.Check;
import io.raftd.sim.ElectionInvariants;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is really the case in a simulated cluster. None of it comes from raftctl's code. */
record Truth(Simulator world, Troubles troubles) {
    /** Counts one case of a check, and returns {@code judged}. */
    boolean judges(Check check, boolean judged) {
        return world.judgements().judges(check, judged);
    }

    /** Returns the newest committed configuration. */
    Configuration committed() {
        return world.invariants().committedConfiguration();
    }

    /** Returns the committed configuration, and any that a node has stored or still uses. */
    Stream<Configuration> configurations() {
        return Stream.concat(
                        Stream.of(committed()),
                        world.nodes().stream()
                                .map(SimNode::lastStatus)
                                .filter(status -> status != null
                                        && status.membership().index() > 0
                                        && !committed().removed().contains(status.self()))
                                .map(status -> status.membership().configuration()))
                .distinct();
    }

    /** Returns whether no change of members is unfinished, or unknown to a member. */
    boolean isSettled() {
        return configurations().count() == 1 && !committed().isJoint();
    }

    SimNode machine(Member member) {
        return world.node(member.replica().node());
    }

    /** Returns the member that has this machine's current disk, or null. */
    @Nullable
    Member member(SimNode node) {
        return node.lastStatus() == null
                ? null
                : committed().member(node.lastStatus().self());
    }

    boolean isVoter(SimNode node) {
        Member member = member(node);
        return member != null && committed().isVoter(member.replica());
    }

    boolean hasName(SimNode node) {
        return committed().members().stream().anyMatch(member -> machine(member) == node);
    }

    List<Member> voters() {
        return committed().members().stream()
                .filter(member -> committed().isVoter(member.replica()))
                .toList();
    }

    List<String> addressesOfVoters() {
        return voters().stream().map(voter -> machine(voter).address()).toList();
    }

    /** A node that waits for the rebuild of its log answers raftctl, but no other node. */
    boolean answers(SimNode node) {
        return !node.damage().isDamaged()
                && node.server() != null
                && node.status() != null
                && !node.isPaused();
    }

    boolean answers(ReplicaId replica) {
        SimNode node = world.node(replica.node());
        return answers(node) && requireNonNull(node.status()).self().equals(replica);
    }

    /** Returns whether the member certainly stores nothing, whatever its links do. */
    boolean hasFailed(Member member) {
        SimNode node = machine(member);
        return !answers(member.replica())
                || hasLostDirectory(node)
                || node.isDiskHung()
                || isLogFull(node);
    }

    /**
     * Returns whether the disk is full, and the log has used up the space that it had set aside.
     * Only the node knows the latter, but an alarm on a disk with space counts for nothing.
     */
    boolean isLogFull(SimNode node) {
        NodeStatus status = node.status();
        return node.files().space().isFull()
                && status != null
                && status.alarms().full();
    }

    /** Returns whether the machine runs, and has a good disk and enough memory. */
    boolean isSound(SimNode node) {
        return answers(node)
                && !node.isDiskHung()
                && !isSlow(node)
                && !hasLostDirectory(node)
                && !node.files().space().isFull()
                && !node.hasSmallHeap()
                && !node.damage().isWithoutLog();
    }

    boolean isSound(Member member) {
        SimNode node = machine(member);
        return answers(member.replica())
                && isSound(node)
                && node.address().equals(member.address());
    }

    /** Returns whether anything is wrong with a member of this name, or with its links. */
    boolean isTroubled(SimNode node) {
        return !isSound(node)
                || troubles.links().stream().anyMatch(link -> link.touches(node))
                || configurations()
                        .flatMap(c -> c.members().stream())
                        .anyMatch(member -> machine(member) == node && !isSound(member));
    }

    boolean areLinked(SimNode one, SimNode other) {
        return troubles.links().stream()
                .noneMatch(link ->
                        one != other && link.cut() && link.touches(one) && link.touches(other));
    }

    boolean joinsRunningMembers(Troubles.BadLink link) {
        return Stream.of(link.from(), link.to())
                .allMatch(node -> member(node) != null && answers(node));
    }

    boolean isKnown(Member member) {
        return configurations().allMatch(c -> member.equals(c.member(member.replica())));
    }

    boolean isInPlace(SimNode node) {
        Member member = member(node);
        return member != null
                && isKnown(member)
                && answers(node)
                && requireNonNull(node.status()).membership().index() > 0
                && member.address().equals(node.address());
    }

    boolean isSound() {
        return troubles.links().isEmpty() && committed().members().stream().allMatch(this::isSound);
    }

    private static boolean hasLostDirectory(SimNode running) {
        return !running.files().list("").contains("identity");
    }

    private static boolean isSlow(SimNode node) {
        return node.diskLatency() > SimNode.DISK_LATENCY;
    }

    /**
     * Returns whether a node lacks committed entries that the leader must read from a slow disk.
     */
    boolean waitsForASlowLeader(SimNode node) {
        SimNode leader = world.leader();
        return leader != null
                && isSlow(leader)
                && requireNonNull(node.lastStatus()).log().durableIndex()
                        < world.invariants().committedIndex();
    }

    /** Counts the logs that have used up the space which they had set aside. */
    long fullLogs() {
        return world.nodes().stream().filter(this::isLogFull).count();
    }

    boolean isSlow() {
        return world.nodes().stream().anyMatch(Truth::isSlow)
                || troubles.links().stream().anyMatch(link -> !link.cut());
    }

    /** Returns whether too few voters still have their logs, in a configuration that counts. */
    boolean isQuorumGone() {
        return configurations().anyMatch(c -> !ElectionInvariants.isMajority(c, this::hasLog));
    }

    private boolean hasLog(ReplicaId replica) {
        SimNode node = world.node(replica.node());
        return node.lastStatus() != null
                && node.lastStatus().self().equals(replica)
                && node.lastStatus().state() != MemberState.REMOVED
                && !troubles.isDestroyed(node)
                && !node.damage().isDamaged()
                && !node.damage().isWithoutLog();
    }

    /** Returns how long a cluster that can commit may take to elect a leader and do so, in ns. */
    long commitBound() {
        return (isSlow() ? 90 : 15) * SECOND;
    }
}
