package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks each configuration that a leader proposes while no operator has asked it for one. */
final class AutopilotInvariants {
    private final Simulator world;
    private final Map<Incarnation, Integer> unanswered = new HashMap<>();

    /** The nodes that an operator has asked to be learners, and not to be voters since. */
    private final Set<String> learnersByChoice = new HashSet<>();

    AutopilotInvariants(Simulator world) {
        this.world = world;
    }

    /** Returns an operator's request with a reply that this class sees too. */
    Input.ChangeMembers requested(Incarnation process, Input.ChangeMembers request) {
        unanswered.merge(process, 1, Integer::sum);
        return new Input.ChangeMembers(
                request.change(),
                request.ifConfig(),
                request.dryRun(),
                request.force(),
                new Reply<>() {
                    @Override
                    public void done(MembershipOutcome outcome) {
                        answered(process);
                        if (!request.dryRun()) {
                            chose(request.change());
                        }
                        request.reply().done(outcome);
                    }

                    @Override
                    public void refused(Refusal refusal) {
                        answered(process);
                        request.reply().refused(refusal);
                    }
                });
    }

    private void answered(Incarnation process) {
        unanswered.computeIfPresent(process, (same, count) -> count == 1 ? null : count - 1);
    }

    private void chose(MembershipChange change) {
        if (change instanceof MembershipChange.Demote demote) {
            learnersByChoice.add(demote.name().node());
        } else if (change instanceof MembershipChange.AddLearner add && !add.inPlace()) {
            learnersByChoice.add(add.member().replica().node());
        }
    }

    /** {@code status} is the leader's from before it has appended {@code after}. */
    void changed(Incarnation process, SimNode leader, NodeStatus status, Configuration after) {
        Configuration before = requireNonNull(status.membership().configuration());
        if (unanswered.containsKey(process) || before.isJoint()) {
            learnersByChoice.removeIf(id -> ids(after.current().voters()).contains(id)
                    && !ids(before.current().voters()).contains(id));
            return;
        }
        if (before.current().equals(after.current())) {
            return;
        }
        Violation.unless(
                leader.commandLine().hasAutopilot(),
                "Autopilot: %s lacks it, but changes %s to %s",
                leader.id(),
                before,
                after);
        List<Member> next = Stream.concat(
                        after.current().voters().stream(), after.current().learners().stream())
                .toList();
        Violation.unless(
                ids(next).containsAll(ids(before.members())),
                "Autopilot: a node leaves from %s to %s",
                before,
                after);
        for (Member member : next) {
            boolean promoted =
                    after.isLastingVoter(member.replica()) && !before.isVoter(member.replica());
            if (promoted || !before.members().contains(member)) {
                check(member, promoted, before, status);
            }
        }
    }

    private void check(Member member, boolean promoted, Configuration before, NodeStatus leader) {
        String id = member.replica().node();
        SimNode node = world.node(id);
        Violation.unless(
                node.commandLine().hasAutopilot(), "Autopilot: %s lacks it, but is changed", id);
        Violation.unless(
                !promoted
                        || !learnersByChoice.contains(id)
                        || ids(before.current().voters()).contains(id),
                "Autopilot: %s is a learner by choice, but is promoted",
                id);
        if (before.member(member.replica()) == null) {
            Violation.unless(
                    ids(before.members()).contains(id)
                            || before.removed().stream()
                                    .noneMatch(gone -> gone.node().equals(id)),
                    "Autopilot: %s was removed, but is added again",
                    id);
            NodeStatus own = node.lastStatus();
            // The last application of the previous process counts until the next one arrives.
            long limit = own != null
                            && node.uptime() > SimPlan.SECOND / 2
                            && own.self().equals(member.replica())
                    ? own.machine().size().maxBytes()
                    : Long.MAX_VALUE;
            NodeStatus.StateSize size = leader.machine().size();
            Violation.unless(
                    limit >= Math.min(size.bytes(), size.maxBytes()),
                    "Autopilot: %s is too small, but is added",
                    id);
        }
    }

    private static Set<String> ids(List<Member> members) {
        return members.stream().map(member -> member.replica().node()).collect(Collectors.toSet());
    }
}
