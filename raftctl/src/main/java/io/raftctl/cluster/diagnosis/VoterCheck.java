package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds an unwise number of voters, and lists in {@code --bootstrap} that are out of date. */
final class VoterCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        Quorum quorum = view.quorum();
        if (quorum != null) {
            checkFaultTolerance(view, quorum, findings);
            checkBootstrap(view, findings);
        }
        return findings;
    }

    /**
     * The nodes of a --bootstrap list create a cluster if all of them are empty. That splits the
     * brain exactly if the other voters still have a quorum.
     */
    private static void checkBootstrap(ClusterView view, List<Finding> findings) {
        Map<List<String>, List<String>> holders = new LinkedHashMap<>();
        for (Answer member : Answer.members(view)) {
            List<String> listed = member.status().getBootstrapList().stream()
                    .map(MemberInfo::getNode)
                    .toList();
            if (!listed.isEmpty()
                    && view.voters().surplus(voter -> !listed.contains(voter.name())) >= 0) {
                holders.computeIfAbsent(listed, _ -> new ArrayList<>()).add(member.name());
            }
        }
        holders.forEach((listed, nodes) -> findings.add(Finding.of(
                        FindingCode.STALE_BOOTSTRAP,
                        nodes,
                        Phrases.and(listed) + " would create a second cluster if restarted with "
                                + (listed.size() == 1 ? "an empty disk" : "empty disks"),
                        Step.run("member", "list"))
                .advising(List.of(
                        Step.note("The voters that --bootstrap does not list would still have a"
                                + " quorum, so both clusters would accept writes."),
                        Step.of("from now on, start " + Phrases.and(nodes)
                                + " without --bootstrap: raftd restart --data DIR"),
                        Step.of("if a supervisor such as systemd runs raftd, change --bootstrap to"
                                + " --join in its configuration, and restart the node")))
                .groupedBy(listed)
                .with("bootstrap", listed)));
    }

    /** Reports weak fault tolerance. Unreachable voters are reported by {@link HealthCheck}. */
    private static void checkFaultTolerance(
            ClusterView view, Quorum quorum, List<Finding> findings) {
        int voters = quorum.voters();
        List<String> add = List.of("member", "add", "ID", "HOST:PORT");
        if (voters == 1) {
            findings.add(with(view, FindingCode.SINGLE_VOTER, "the cluster has only one voter")
                    .advising(List.of(
                            Step.note("If it fails, the cluster stops."
                                    + " If its disk fails, data is lost."),
                            Step.of("add two more voters:").command(add))));
        } else if (voters % 2 == 0) {
            String message =
                    voters + " voters tolerate no more failures than " + (voters - 1) + " would";
            findings.add(with(view, FindingCode.EVEN_VOTERS, message)
                    .advising(List.of(Step.of("add one more voter:").command(add))));
        }
    }

    private static Finding with(ClusterView view, FindingCode code, String message) {
        return Finding.of(code, List.of(), message, Step.run("member", "list")).withQuorum(view);
    }
}
