package io.raftctl.doctor;

import io.raftctl.cluster.MemberLookup;
import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.ClusterView.Removed;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Membership;
import io.raftd.names.MemberState;
import io.raftd.text.Deed;
import io.raftd.text.Step;
import io.raftd.text.WireText;
import java.util.List;

/**
 * A check of {@code raftctl doctor} that reports nodes that answer but are not members of the
 * cluster. Such a node may be waiting to join, or it may have been removed. It may also have lost
 * its disk, or it may belong to another cluster.
 */
final class NonMemberCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        return facts.answers().stream()
                .filter(answer -> answer.node().membership() == Membership.NONE)
                .map(answer -> finding(facts, answer)
                        .with("address", answer.node().address())
                        .with("diskId", String.valueOf(answer.node().diskId()))
                        .with("state", answer.status().getState()))
                .toList();
    }

    private static Finding finding(ClusterFacts facts, Answer nonMember) {
        String name = nonMember.name();
        String address = nonMember.node().address();
        if (isRemoved(facts, nonMember)) {
            return Finding.of(
                            FindingCode.REMOVED_ANSWERS,
                            name,
                            name + " was removed from the cluster, but is still running",
                            Step.run("-e", address, "health", "--local"))
                    .advising(List.of(Step.deed(
                            Deed.STOP,
                            "stop raftd at " + address + "; you can then delete its data directory",
                            name)));
        }
        for (NodeView member : facts.now().members()) {
            if (nonMember.node().equals(MemberLookup.onEmptyDisk(facts.now(), member))) {
                Step replace = Step.run("member", "replace", name, name);
                return Finding.of(FindingCode.LOST_DISK, name, name + " has an empty disk", replace)
                        .advising(List.of(
                                Step.note("It does not vote or store writes."),
                                Step.of("mount the old one, or").command(replace.arguments())))
                        .with("memberDiskId", String.valueOf(member.diskId()));
            }
        }
        if (nonMember.status().getCluster().isEmpty()) {
            return waiting(nonMember);
        }
        String cluster = ClusterFacts.id(nonMember.status().getCluster());
        boolean other = !cluster.equals(String.valueOf(facts.now().clusterId()));
        return Finding.of(
                        other ? FindingCode.OTHER_CLUSTER : FindingCode.NO_MEMBER,
                        name,
                        other
                                ? name + " at " + address + " belongs to another cluster, "
                                        + cluster
                                : name + " at " + address
                                        + " has this cluster's data, but is not a member",
                        Step.run("-e", address, "status"))
                .with("clusterId", cluster);
    }

    private static boolean isRemoved(ClusterFacts facts, Answer nonMember) {
        return MemberState.REMOVED.is(nonMember.status().getState())
                || facts.now()
                        .removed()
                        .contains(new Removed(
                                nonMember.name(),
                                String.valueOf(nonMember.node().diskId())));
    }

    private static Finding waiting(Answer nonMember) {
        String name = nonMember.name();
        boolean forming = MemberState.FORMING.is(nonMember.status().getState());
        String hint = nonMember.status().getHint();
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
        return hint.isEmpty() || WireText.suggests(hint, finding.next())
                ? finding
                : finding.explained(name + " reports: " + hint);
    }
}
