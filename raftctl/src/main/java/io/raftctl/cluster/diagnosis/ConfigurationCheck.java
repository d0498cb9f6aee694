package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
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

/** Finds configurations that still differ, or are still joint, after a second. */
final class ConfigurationCheck {
    private ConfigurationCheck() {}

    static List<Finding> of(Comparison polls) {
        List<Finding> findings = new ArrayList<>();
        for (Answer member : polls.members()) {
            String difference = difference(polls, member);
            if (difference != null) {
                findings.add(otherConfiguration(polls, member, difference));
            }
        }
        if (staysJoint(polls)) {
            findings.add(Finding.of(
                            FindingCode.STAYS_JOINT,
                            List.of(),
                            "a membership change is still in progress after "
                                    + Phrases.duration(polls.elapsedMs()),
                            Step.run("member", "list"))
                    .explained("It needs a majority of both the old and the new voters.")
                    .with("configIndex", Objects.requireNonNull(polls.now().configIndex()))
                    .with("elapsedMs", polls.elapsedMs()));
        }
        return findings;
    }

    /**
     * Describes how the member's configuration differs from the leader's, or returns null. A
     * configuration that appeared after the first poll is ignored, because it may not have reached
     * every member yet. A damaged node has read none, and one that is being sent a snapshot gets
     * its configuration with that.
     */
    private static @Nullable String difference(Comparison polls, Answer member) {
        Long first = polls.first().configIndex();
        Long now = polls.now().configIndex();
        Status before = polls.statusBefore(member.node());
        long memberIndex = member.status().getConfigIndex();
        if (first == null || now == null || before == null || member.node().isDamaged()) {
            return null;
        }
        if (memberIndex < first && member.node().transfer() != null) {
            return null;
        }
        if (memberIndex < first || memberIndex > now && before.getConfigIndex() > first) {
            return " uses the member list from index " + memberIndex
                    + ", but the current one is from index " + now;
        }
        Status leader = polls.leader();
        boolean same = leader == null
                || memberIndex != now
                || voters(member.status()).equals(voters(leader));
        return same ? null : " and the leader have different voter lists at index " + memberIndex;
    }

    private static Set<Object> voters(Status status) {
        return status.getVotersList().stream()
                .map(voter -> List.<Object>of(voter.getNode(), voter.getDisk()))
                .collect(Collectors.toSet());
    }

    private static Finding otherConfiguration(Comparison polls, Answer member, String what) {
        return Finding.of(
                        FindingCode.OTHER_CONFIGURATION,
                        member.name(),
                        member.name() + what,
                        Step.run("-e", member.node().actualAddress(), "member", "list"))
                .groupedBy(member.status().getConfigIndex())
                .with("configIndex", member.status().getConfigIndex())
                .with("leaderConfigIndex", Objects.requireNonNull(polls.now().configIndex()))
                .with(
                        "voters",
                        member.status().getVotersList().stream()
                                .map(MemberInfo::getNode)
                                .toList());
    }

    private static boolean staysJoint(Comparison polls) {
        ClusterView before = polls.first();
        ClusterView now = polls.now();
        return before.joint()
                && now.joint()
                && Objects.equals(before.configIndex(), now.configIndex());
    }
}
