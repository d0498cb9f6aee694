package io.raftctl.members;

import static io.raftctl.members.MemberArguments.isAt;
import static java.util.Objects.requireNonNullElse;

import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a cluster from its members to the wanted ones. It first stores the new addresses and adds
 * the new nodes as learners. Once those have caught up, it changes the roles and removes the rest.
 *
 * <p>The leader can do the latter in one change, which removes all learners. If some are wanted,
 * the leader only checks that change, and then makes it member by member. No step depends on an
 * earlier run, so an interrupted command can be run again.
 */
final class Reconfiguration {
    private final ChangeRequester changes;
    private final Globals globals;
    private final ClusterView view;
    private final List<MemberInfo> wanted = new ArrayList<>();
    private final List<AddressChange> moves = new ArrayList<>();
    private final List<ProbedNode> joining = new ArrayList<>();

    Reconfiguration(ChangeRequester changes, Globals globals) {
        this.changes = changes;
        this.globals = globals;
        view = changes.view();
    }

    /** Finds the node that is to be this member, and fails if it cannot be one. */
    void want(String id, Endpoint address, boolean voter) {
        NodeView member = view.allCalled(id).stream()
                .filter(node -> node.isReachable() && isAt(node.actualAddress(), address))
                .findFirst()
                .orElse(view.member(id));
        if (member == null || MemberLookup.hasLostDisk(view, member)) {
            ProbedNode node = changes.newNode(id, address);
            if (member == null || !node.diskId().equals(member.diskId())) {
                joining.add(node.checkCanJoin(changes, replacesVoter(node)));
                wanted.add(node.asMember(voter));
                return;
            }
        } else {
            try {
                changes.checkDisk(member);
            } catch (Failure e) {
                throw e.then(Step.note(
                        "if its disk is lost, restart it " + ProbedNode.howToStart(view)));
            }
        }
        AddressChange move = AddressChange.check(changes, member, address, globals);
        if (move.moves()) {
            moves.add(move);
        }
        wanted.add(MemberArguments.info(member, voter).toBuilder()
                .setAddress(move.stored())
                .build());
    }

    /**
     * Finds the voters that have moved and are not wanted. Their addresses matter only if an
     * election needs them, or if new voters are promoted before they leave.
     */
    void findLeavingVoters() {
        boolean overlap =
                !learners().isEmpty() && !(joining.isEmpty() && promoted(view).isEmpty());
        for (NodeView voter : view.members()) {
            String address = MemberLookup.newAddress(view, voter);
            if (voter.isVoter()
                    && wanted(voter) == null
                    && address != null
                    && (overlap || view.leader() == null)) {
                AddressChange move =
                        AddressChange.check(changes, voter, Endpoint.parse(address), globals);
                if (move.answers()) {
                    moves.add(move);
                }
            }
        }
    }

    List<MemberStep> steps() {
        return MemberStep.between(MemberStep.members(changes.currentMembers().build()), wanted);
    }

    /** Returns whether {@link #votersOnly} is all that has to be done. */
    boolean isOneChange() {
        return !needsPreparation() && promoted(view).isEmpty() && learners().isEmpty();
    }

    private boolean needsPreparation() {
        return !joining.isEmpty() || moves.stream().anyMatch(AddressChange::answers);
    }

    /** Builds the request that leaves only the wanted voters. */
    ChangeMembers.Builder votersOnly() {
        ChangeMembers.Builder change = ChangeMembers.newBuilder();
        for (MemberInfo voter : voters()) {
            change.getReconfigureBuilder()
                    .addVotersBuilder()
                    .setMember(name(voter))
                    .setAddress(voter.getAddress());
        }
        return change;
    }

    /** Returns the expected result. Fails if it is already clear that a step will be refused. */
    MembersChanged plan() {
        changes.checkKeepsRights(joining.stream().flatMap(this::superseded).toList());
        if (steps().isEmpty()) {
            // Only the leader knows whether the autopilot means to promote a learner.
            List<MembersChanged> kept = learners().stream()
                    .map(learner -> changes.plan(demotion(learner)))
                    .toList();
            return confirmed(kept.stream()
                    .filter(plan -> !plan.getUnchanged())
                    .findFirst()
                    .orElse(kept.getFirst()));
        }
        MembersChanged.Builder plan = changes.estimate(wanted, moves).toBuilder();
        if (!needsPreparation() && (changes.isDryRun() || promoted(view).isEmpty())) {
            MembersChanged checked = changes.plan(votersOnly());
            return plan.setAfter(checked.getAfter())
                    .addAllChecks(checked.getChecksList())
                    .build();
        }
        checkQuorum();
        if (changes.isDryRun() && moves.stream().noneMatch(move -> move.needsAnnouncement(view))) {
            moves.stream()
                    .filter(AddressChange::answers)
                    .forEach(move -> changes.plan(request(move)));
            joining.forEach(node -> changes.plan(superseded(node)
                    .findFirst()
                    .map(ChangeRequester::removal)
                    .orElseGet(() -> admission(node))));
        }
        return plan.build();
    }

    /** The leader would notice too few voters only after the new nodes have been added. */
    private void checkQuorum() {
        List<String> down =
                voters().stream().filter(this::isDown).map(MemberInfo::getNode).toList();
        if (!changes.isForced()
                && voters().size() - down.size() < Voters.majority(voters().size())) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "this change would stop all writes: " + Phrases.and(down)
                                    + (down.size() == 1 ? " is down" : " are down"))
                    .unchanged()
                    .withNext(Step.run("doctor"), Step.note("--force overrides this check"));
        }
    }

    private boolean isDown(MemberInfo voter) {
        NodeView member = MemberArguments.find(view, name(voter));
        return member != null
                && moves.stream()
                        .filter(move -> move.member().equals(member))
                        .map(move -> !move.answers())
                        .findFirst()
                        .orElse(!member.isReachable() && member.witness() == null);
    }

    /** Takes all steps, and returns the result of the whole change. */
    MembersChanged run(JoinProcedure join) {
        moves.stream().filter(AddressChange::answers).forEach(move -> store(join, move));
        // A voter has missed entries while it was sought elsewhere, and the quorum may need it.
        join.await(moves.stream()
                .filter(move -> move.answers() && move.member().isVoter())
                .map(move -> MemberArguments.exactly(move.member()))
                .filter(voters().stream().map(Reconfiguration::name).toList()::contains)
                .toList());
        // These are learners already, and the autopilot must not promote them meanwhile.
        learners().stream()
                .filter(learner -> isLearner(view, learner))
                .forEach(learner -> join.step(demotion(learner)));
        promoted(view).forEach(voter -> join.track(name(voter)));
        for (ProbedNode node : joining) {
            superseded(node).forEach(learner -> join.step(ChangeRequester.removal(learner)));
            if (wanted.contains(node.asMember(true))) {
                join.admit(node, admission(node));
            } else {
                join.step(admission(node));
            }
        }
        return learners().isEmpty() ? join.complete(votersOnly()) : changeOneByOne(join);
    }

    private void store(JoinProcedure join, AddressChange move) {
        ClusterView now = changes.lookAgain();
        if (!move.needsAnnouncement(now)) {
            join.step(request(move));
            return;
        }
        NodeView member = requireNonNullElse(
                MemberArguments.find(now, MemberArguments.exactly(move.member())), move.member());
        try (AddressAnnouncement all =
                new AddressAnnouncement(globals, now, member, move.address())) {
            all.announceAddresses();
            join.step(() -> changes.send(all.client(), request(move)));
        }
    }

    /**
     * The new voters come first, and of the old ones those that are down go first. So no
     * configuration on the way has fewer voters to spare than both the first and the last. The
     * leader goes last, so that there is only one election.
     *
     * <p>The member whose certificate this command uses takes the command's rights with it. So it
     * only loses its vote in its turn, and its removal is the last request.
     */
    private MembersChanged changeOneByOne(JoinProcedure join) {
        join.check(votersOnly());
        ClusterView now = changes.lookAgain();
        NodeView own = now.members().stream()
                .filter(member ->
                        wanted.stream().noneMatch(each -> each.getNode().equals(member.name())))
                .filter(changes::usesCertificateOf)
                .max(Comparator.comparing(NodeView::isVoter))
                .orElse(null);
        now.members().stream()
                .filter(member ->
                        member.isLearner() && wanted(member) == null && !member.equals(own))
                .forEach(learner -> join.step(ChangeRequester.removal(learner)));
        for (MemberInfo voter : promoted(now)) {
            NodeView old = now.allCalled(voter.getNode()).getFirst();
            ChangeMembers.Builder promotion = ChangeMembers.newBuilder();
            if (old.isVoter()) {
                promotion
                        .getReplaceBuilder()
                        .setOld(MemberArguments.exactly(old))
                        .setNew(name(voter));
            } else {
                promotion.setPromote(name(voter));
            }
            join.promote(name(voter), promotion);
        }
        now.members().stream()
                .filter(NodeView::isVoter)
                .sorted(Comparator.comparing((NodeView voter) -> voter.equals(now.leaderNode()))
                        .thenComparing(voter -> now.fitness(voter) == Fitness.FIT))
                .forEach(voter -> retire(join, voter, voter.equals(own)));
        moves.stream().filter(move -> !move.answers()).forEach(move -> join.step(request(move)));
        // A learner stays one, so its demotion only fetches the members from the leader.
        return confirmed(join.step(
                own == null ? demotion(learners().getFirst()) : ChangeRequester.removal(own)));
    }

    private void retire(JoinProcedure join, NodeView voter, boolean staysForNow) {
        MemberInfo next = staysForNow ? MemberArguments.info(voter, false) : wanted(voter);
        if (next == null || !next.getVoter()) {
            changes.lookAgain();
            join.step(next == null ? ChangeRequester.removal(voter) : demotion(next));
        }
    }

    /** Fails unless the leader has reported the wanted members. */
    private MembersChanged confirmed(MembersChanged result) {
        if (!MemberStep.between(MemberStep.members(result), wanted).isEmpty()) {
            throw new Failure(
                            result.getUnchanged() ? ErrorCode.BUSY : ErrorCode.PARTLY_DONE,
                            "someone else changed the membership in the meantime")
                    .withNext(GeneralSteps.RUN_AGAIN);
        }
        return result;
    }

    private List<MemberInfo> voters() {
        return wanted.stream().filter(MemberInfo::getVoter).toList();
    }

    private List<MemberInfo> learners() {
        return wanted.stream().filter(member -> !member.getVoter()).toList();
    }

    private List<MemberInfo> promoted(ClusterView seen) {
        return voters().stream().filter(voter -> isLearner(seen, voter)).toList();
    }

    private static boolean isLearner(ClusterView seen, MemberInfo member) {
        NodeView node = MemberArguments.find(seen, name(member));
        return node != null && node.isLearner();
    }

    private @Nullable MemberInfo wanted(NodeView member) {
        return wanted.stream()
                .filter(each -> name(each).equals(MemberArguments.exactly(member)))
                .findFirst()
                .orElse(null);
    }

    private boolean replacesVoter(ProbedNode node) {
        return view.allCalled(node.id()).stream().anyMatch(NodeView::isVoter);
    }

    /** Returns the learner whose lost disk had this node's id, if there is one. */
    private Stream<NodeView> superseded(ProbedNode node) {
        return view.allCalled(node.id()).stream().filter(NodeView::isLearner);
    }

    /** No address is wanted twice, so a member that has this node's address leaves it. */
    private ChangeMembers.Builder admission(ProbedNode node) {
        return node.asLearner(replacesVoter(node), view.members());
    }

    private static ChangeMembers.Builder request(AddressChange move) {
        return move.request(MemberArguments.exactly(move.member()));
    }

    private static ChangeMembers.Builder demotion(MemberInfo member) {
        return ChangeMembers.newBuilder().setDemote(name(member));
    }

    private static Name name(MemberInfo member) {
        return MemberArguments.exactly(member.getNode(), member.getDisk());
    }
}
