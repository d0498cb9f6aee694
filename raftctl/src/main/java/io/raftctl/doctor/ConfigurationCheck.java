package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.diagnosis.Findings;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A check of {@code raftctl doctor} that examines the Raft configuration. It reports members whose
 * configuration differs from the leader's, and membership changes that are stuck in their joint
 * configuration. It also reports a cluster that cannot survive the loss of a voter.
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
        Quorum quorum = facts.now().quorum();
        if (quorum != null) {
            checkFaultTolerance(facts, quorum, findings);
            checkBootstrap(facts, findings);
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

    /**
     * The nodes of a --bootstrap list found a cluster if all of them are empty. That splits the
     * brain exactly if the other voters still have a quorum.
     */
    private static void checkBootstrap(ClusterFacts facts, List<Finding> findings) {
        Map<List<String>, List<String>> holders = new LinkedHashMap<>();
        for (Answer member : facts.members()) {
            List<String> listed = member.status().getBootstrapList().stream()
                    .map(MemberInfo::getNode)
                    .toList();
            if (!listed.isEmpty()
                    && facts.now().voters().surplus(voter -> !listed.contains(voter.name())) >= 0) {
                holders.computeIfAbsent(listed, unused -> new ArrayList<>()).add(member.name());
            }
        }
        holders.forEach((listed, nodes) -> findings.add(Finding.of(
                        FindingCode.STALE_BOOTSTRAP,
                        nodes,
                        Phrases.and(listed) + " would found a second cluster on "
                                + (listed.size() == 1 ? "an empty disk" : "empty disks"),
                        Step.run("member", "list"))
                .advising(List.of(
                        Step.note("The voters that --bootstrap lacks have a quorum."),
                        Step.of("list all voters in --bootstrap on " + Phrases.and(nodes)
                                + ", or use --join instead; then restart there")))
                .groupedBy(listed)
                .with("bootstrap", listed)));
    }

    /** Reports weak fault tolerance. Unreachable voters are reported by {@link HealthCheck}. */
    private static void checkFaultTolerance(
            ClusterFacts facts, Quorum quorum, List<Finding> findings) {
        ClusterView view = facts.now();
        int voters = quorum.voters();
        List<String> add = List.of("member", "add", "ID", "HOST:PORT");
        if (voters == 1) {
            findings.add(with(view, FindingCode.SINGLE_VOTER, "the cluster has only one voter")
                    .advising(List.of(
                            Step.note("If it fails, the cluster stops."
                                    + " If its disk fails, data is lost."),
                            Step.of("add two more voters:").command(add))));
        } else if (voters % 2 == 0) {
            String message = voters + " voters tolerate no more failures than " + (voters - 1);
            findings.add(with(view, FindingCode.EVEN_VOTERS, message)
                    .advising(List.of(Step.of("add one more voter:").command(add))));
        }
        Finding noSpare = new Findings(view).noSpare();
        // Like a broken link itself, its effect counts only if it lasts.
        boolean passing = view.usableVoters().size() == voters
                && facts.first().brokenLinks().isEmpty();
        if (noSpare != null && !passing) {
            findings.add(
                    with(view, FindingCode.NO_SPARE, noSpare.message()).advising(noSpare.steps()));
        }
    }

    private static Finding with(ClusterView view, FindingCode code, String message) {
        Quorum quorum = Objects.requireNonNull(view.quorum());
        return Finding.of(code, List.of(), message, Step.run("member", "list"))
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("canLose", view.canLose());
    }
}
