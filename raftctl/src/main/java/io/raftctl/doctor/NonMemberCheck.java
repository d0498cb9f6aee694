package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.ClusterView.Removed;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Membership;

import java.util.List;

/**
 * Reports nodes that answer but are not members. Such a node may be waiting to join, have been
 * removed, have lost its disk, or belong to another cluster.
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

    /** Returns the command that lets a node rejoin after losing its disk. */
    static String replacing(Answer wiped) {
        return "member replace " + wiped.name() + " " + wiped.name();
    }

    private static Finding finding(ClusterFacts facts, Answer nonMember) {
        String name = nonMember.name();
        String address = nonMember.node().address();
        if (isRemoved(facts, nonMember)) {
            return Finding.of(
                    FindingCode.REMOVED_ANSWERS,
                    name,
                    name + " was removed from the cluster, and still runs: it may be stopped, and"
                            + " its directory deleted",
                    "-e " + address + " health --local");
        }
        for (NodeView member : facts.now().members()) {
            if (nonMember.equals(facts.onAnotherDisk(member))) {
                return Finding.of(
                                FindingCode.LOST_DISK,
                                name,
                                name + " runs on another disk than the member's, which it may"
                                        + " have lost: it neither votes nor acknowledges",
                                replacing(nonMember))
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
                                        + " is of this cluster, and no member of it",
                        "-e " + address + " status")
                .with("clusterId", cluster);
    }

    private static boolean isRemoved(ClusterFacts facts, Answer nonMember) {
        return nonMember.status().getState().equals("removed")
                || facts.now()
                        .removed()
                        .contains(new Removed(
                                nonMember.name(),
                                String.valueOf(nonMember.node().diskId())));
    }

    private static Finding waiting(Answer nonMember) {
        String name = nonMember.name();
        boolean forming = nonMember.status().getState().equals("forming");
        String hint = nonMember.status().getHint();
        return Finding.of(
                forming ? FindingCode.FORMING : FindingCode.WAITING,
                name,
                name + (hint.isEmpty() ? " belongs to no cluster yet" : ": " + hint),
                forming
                        ? "-e " + nonMember.node().address() + " status"
                        : "member add " + name + " " + nonMember.node().address());
    }
}
