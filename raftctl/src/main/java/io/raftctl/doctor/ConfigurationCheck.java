package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.view.ClusterView;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A check of {@code raftctl doctor} that finds configurations which still differ after a second.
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
                            "a member change is still in progress after "
                                    + Phrases.duration(facts.elapsedMs()),
                            Step.run("member", "list"))
                    .explained("It needs a majority of both the old and the new voters.")
                    .with("configIndex", Objects.requireNonNull(facts.now().configIndex()))
                    .with("elapsedMs", facts.elapsedMs()));
        }
        return findings;
    }

    /**
     * Describes how the member's configuration differs from the leader's, or returns null. A
     * configuration that appeared after the first poll is ignored, because it may not have reached
     * every member yet. A damaged node has read none.
     */
    private static @Nullable String difference(ClusterFacts facts, Answer member) {
        Long first = facts.first().configIndex();
        Long now = facts.now().configIndex();
        Status before = facts.statusBefore(member.node());
        long memberIndex = member.status().getConfigIndex();
        if (first == null || now == null || before == null || member.node().isDamaged()) {
            return null;
        }
        if (memberIndex < first || memberIndex > now && before.getConfigIndex() > first) {
            return " has the member list of index " + memberIndex + ", not " + now;
        }
        Answer leader = facts.leader();
        boolean same = leader == null
                || memberIndex != now
                || voters(member.status()).equals(voters(leader.status()));
        return same ? null : " and the leader list different voters at index " + memberIndex;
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
                        member.name() + what,
                        Step.run("-e", member.node().actualAddress(), "member", "list"))
                .groupedBy(member.status().getConfigIndex())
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
}
