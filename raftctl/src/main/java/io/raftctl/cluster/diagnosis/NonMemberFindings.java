package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.ClusterView.Removed;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Membership;
import io.raftd.names.MemberState;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Status;
import io.raftd.text.HostPort;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;
import io.raftd.text.Steps;

import java.util.List;
import java.util.stream.Stream;

/**
 * Reports nodes that answer raftctl but are not members of the cluster. Such a node may be waiting
 * to join, may have been removed, may have lost its disk, or may belong to another cluster. Each
 * result is a {@link Finding}: one problem, with advice for the operator. The input is a
 * {@link ClusterView}, which holds the status that each node gave when raftctl last asked.
 */
public final class NonMemberFindings {
    private NonMemberFindings() {}

    private record Answer(NodeView node, Status status) {
        String name() {
            return node.name();
        }
    }

    public static List<Finding> of(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node ->
                        Stream.ofNullable(node.status()).map(status -> new Answer(node, status)))
                .filter(answer -> answer.node().membership() == Membership.NONE)
                // If the cluster's id is known but no node has listed the members, every node looks
                // like a non-member. Report none of them in that case.
                .filter(answer -> view.clusterId() == null || !view.members().isEmpty())
                // While the cluster's id is unknown, MemberCheck reports damaged nodes.
                .filter(answer -> !answer.node().isDamaged() || view.clusterId() != null)
                .map(answer -> finding(view, answer)
                        .with("address", answer.node().address())
                        .with("diskId", String.valueOf(answer.node().diskId()))
                        .with("state", answer.status().getState()))
                .toList();
    }

    private static Finding finding(ClusterView view, Answer nonMember) {
        String name = nonMember.name();
        String address = nonMember.node().address();
        if (isRemoved(view, nonMember)) {
            NodeView successor = view.member(name);
            Step step = successor != null
                            && !successor.isReachable()
                            && HostPort.same(successor.address(), address)
                    ? Step.manual(
                            ManualAction.START_EMPTY,
                            name + " uses an old disk: mount its current disk, or restart " + name
                                    + " on an empty directory",
                            name)
                    : Step.manual(
                            ManualAction.STOP,
                            "stop raftd at " + address + "; you can then delete its data directory",
                            name);
            return Finding.of(
                            FindingCode.REMOVED_ANSWERS,
                            name,
                            name + " was removed from the cluster, but is still running",
                            Step.run("-e", address, "health", "--local"))
                    .advising(List.of(step))
                    .groupedBy();
        }
        if (nonMember.node().isDamaged()) {
            return Finding.of(
                            FindingCode.NO_MEMBER,
                            name,
                            name + " at " + address + " is damaged, and not a member",
                            Step.run("-e", address, "health", "--local"))
                    .groupedBy();
        }
        if (nonMember.status().getCluster().isEmpty()) {
            return empty(view, nonMember);
        }
        String cluster = Uuids.uuid(nonMember.status().getCluster()).toString();
        boolean other = !cluster.equals(String.valueOf(view.clusterId()));
        return Finding.of(
                        other ? FindingCode.OTHER_CLUSTER : FindingCode.NO_MEMBER,
                        name,
                        other
                                ? name + " at " + address + " belongs to another cluster, "
                                        + cluster
                                : name + " at " + address
                                        + " has this cluster's data, but is not a member",
                        Step.run("-e", address, "status"))
                .groupedBy(cluster)
                .with("clusterId", cluster);
    }

    /**
     * Returns the finding for a node with an empty data directory. The node is either new, or a
     * member that has lost its disk, or meant for a different cluster.
     */
    private static Finding empty(ClusterView view, Answer nonMember) {
        if (view.clusterId() == null) {
            return waiting(nonMember);
        }
        if (MemberLookup.seeksAnotherCluster(view, nonMember.node())) {
            return stranger(view, nonMember);
        }
        String name = nonMember.name();
        MemberAdvice advice = new MemberAdvice(view);
        List<Step> steps = advice.join(new JoinerView(
                name,
                String.valueOf(nonMember.node().diskId()),
                nonMember.node().address(),
                nonMember.status().getStateLimit()));
        List<String> command = Steps.firstCommand(steps);
        Step next = command.isEmpty() ? Step.run("status") : Step.run(command);
        NodeView member = view.member(name);
        if (member != null && !member.isReachable()) {
            return Finding.of(FindingCode.LOST_DISK, name, name + " has an empty disk", next)
                    .advising(steps)
                    .explained("It does not vote or store writes.")
                    .groupedBy(advice.adviceValues(name))
                    .with("memberDiskId", String.valueOf(member.diskId()));
        }
        Finding plain = waiting(nonMember);
        return plain.code() == FindingCode.FORMING
                        || plain.next().arguments().equals(next.arguments())
                ? plain
                : plain.suggesting(next).advising(steps).groupedBy(advice.adviceValues(name));
    }

    /**
     * Returns the finding for a node that has an empty data directory, but was started to found or
     * join a different cluster. The advice does not suggest adding it to this cluster, but only how
     * to restart it if it does belong here.
     */
    private static Finding stranger(ClusterView view, Answer nonMember) {
        String address = nonMember.node().address();
        Finding finding = MemberState.FORMING.is(nonMember.status().getState())
                ? waiting(nonMember)
                : Finding.of(
                        FindingCode.WAITING,
                        nonMember.name(),
                        nonMember.name() + " at " + address
                                + " has no data, and has not asked to join this cluster",
                        Step.run("-e", address, "status"));
        NodeView leader = view.leaderNode();
        String seed = leader == null ? "HOST:PORT" : leader.address();
        return finding.advising(List.of(Step.of(
                        "only if it belongs to this cluster, restart it with --join " + seed)))
                .groupedBy(seed);
    }

    /**
     * Returns whether the node was removed from the cluster, and that removal is committed. Before
     * the commit, an election may still need the node's vote, so the operator must not be told to
     * stop the node.
     */
    private static boolean isRemoved(ClusterView view, Answer nonMember) {
        return MemberState.REMOVED.is(nonMember.status().getState())
                || view.hasCommittedMembers()
                        && view.removed()
                                .contains(new Removed(
                                        nonMember.name(),
                                        String.valueOf(nonMember.node().diskId())));
    }

    /**
     * Returns the finding for a node that has an empty data directory and waits to found or join a
     * cluster. The node's status may have a "hint", a sentence in which the node says why it waits.
     * The finding quotes that hint, unless the hint suggests the same command as the finding does.
     */
    private static Finding waiting(Answer nonMember) {
        String name = nonMember.name();
        boolean forming = MemberState.FORMING.is(nonMember.status().getState());
        String hint = WireAdvice.hint(nonMember.status()).toString();
        String address = nonMember.node().address();
        Finding finding = forming
                ? Finding.of(
                        FindingCode.FORMING,
                        name,
                        name + " is waiting for the other nodes of its --bootstrap list",
                        Step.run("-e", address, "status"))
                : Finding.of(
                        FindingCode.WAITING,
                        name,
                        name + " is not a member yet",
                        Step.run("member", "add", name, address));
        boolean saysTheSame = WireAdvice.hint(nonMember.status()).steps().stream()
                .anyMatch(step -> step.arguments().equals(finding.next().arguments()));
        return hint.isEmpty() || saysTheSame
                ? finding.groupedBy()
                : finding.explained(name + " reports: " + hint).groupedBy(hint);
    }
}
