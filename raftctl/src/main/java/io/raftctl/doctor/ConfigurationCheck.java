package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all members use the leader's configuration, that no joint configuration is stuck, and
 * that the cluster can survive the loss of a voter.
 */
final class ConfigurationCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (Answer member : facts.members()) {
            String difference = difference(facts, member);
            if (difference != null) {
                findings.add(otherConfiguration(facts, member, difference));
            }
        }
        if (staysJoint(facts)) {
            findings.add(Finding.of(
                            FindingCode.STAYS_JOINT,
                            List.of(),
                            "a change of the voters has not come to its end within "
                                    + ClusterFacts.duration(facts.elapsedMs())
                                    + ": a majority of the voters before and after it is needed",
                            "member list")
                    .with("configIndex", Objects.requireNonNull(facts.now().configIndex()))
                    .with("elapsedMs", facts.elapsedMs()));
        }
        Quorum quorum = facts.now().quorum();
        if (quorum != null) {
            checkFaultTolerance(quorum, findings);
        }
        return findings;
    }

    /**
     * Describes how the member's configuration differs from the leader's, or returns null. Ignores
     * a configuration that appeared after the first poll, because it may still be replicating.
     */
    private static @Nullable String difference(ClusterFacts facts, Answer member) {
        Long first = facts.first().configIndex();
        Long now = facts.now().configIndex();
        Status before = facts.statusBefore(member.node());
        long memberIndex = member.status().getConfigIndex();
        if (first == null || now == null || before == null) {
            return null;
        }
        if (memberIndex < first || memberIndex > now && before.getConfigIndex() > first) {
            return "that of index " + memberIndex + ", and the leader by that of " + now;
        }
        Answer leader = facts.leader();
        boolean same = leader == null
                || memberIndex != now
                || voters(member.status()).equals(voters(leader.status()));
        return same
                ? null
                : "one of index " + memberIndex + " that lists other voters than the leader's";
    }

    private static Set<Object> voters(Status status) {
        return status.getVotersList().stream()
                .map(voter -> List.<Object>of(voter.getNode(), voter.getDisk()))
                .collect(Collectors.toSet());
    }

    private static Finding otherConfiguration(ClusterFacts facts, Answer member, String what) {
        return Finding.of(
                        FindingCode.OTHER_CONFIGURATION,
                        member.name(),
                        member.name() + " goes by another configuration: " + what,
                        "-e " + member.node().address() + " member list")
                .with("configIndex", member.status().getConfigIndex())
                .with("leaderConfigIndex", Objects.requireNonNull(facts.now().configIndex()))
                .with(
                        "voters",
                        member.status().getVotersList().stream()
                                .map(MemberInfo::getNode)
                                .toList());
    }

    private static boolean staysJoint(ClusterFacts facts) {
        ClusterView before = facts.first();
        ClusterView now = facts.now();
        return before.joint()
                && now.joint()
                && Objects.equals(before.configIndex(), now.configIndex());
    }

    /** Reports weak fault tolerance. Unreachable voters are reported by {@link HealthCheck}. */
    private static void checkFaultTolerance(Quorum quorum, List<Finding> findings) {
        int voters = quorum.voters();
        if (voters == 1) {
            findings.add(with(
                    quorum,
                    FindingCode.SINGLE_VOTER,
                    "there is one voter: nothing is served without it, and its disk is the only"
                            + " copy"));
        } else if (voters % 2 == 0) {
            findings.add(with(
                    quorum,
                    FindingCode.EVEN_VOTERS,
                    voters + " voters can lose no more than " + (voters - 1) + " could"));
        }
        if (quorum.isThere() && quorum.reachable() < voters && quorum.canLose() == 0) {
            findings.add(with(
                    quorum,
                    FindingCode.NO_SPARE,
                    quorum + ": the next one that fails ends the service"));
        }
    }

    private static Finding with(Quorum quorum, FindingCode code, String message) {
        return Finding.of(code, List.of(), message, "member list")
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("canLose", quorum.canLose());
    }
}
