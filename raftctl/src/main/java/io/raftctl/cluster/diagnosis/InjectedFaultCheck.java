package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.Faults.Link;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reports members on which fault injection is enabled. It also reports any injected faults that are
 * active.
 */
final class InjectedFaultCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        List<String> enabled = new ArrayList<>();
        for (Answer member : Answer.members(view)) {
            if (member.status().hasFaults()) {
                enabled.add(member.name());
                Faults faults = member.status().getFaults();
                if (!faults.equals(Faults.getDefaultInstance())) {
                    findings.add(activeFaults(member.name(), faults));
                }
            }
        }
        if (!enabled.isEmpty()) {
            findings.add(Finding.of(
                            FindingCode.FAULT_INJECTION,
                            enabled,
                            "fault injection is enabled: any client can partition the cluster",
                            Step.run("playground", "status"))
                    .advising(List.of(
                            Step.note("This is normal for a playground."),
                            Step.of("in production, restart " + Phrases.and(enabled)
                                    + " without --enable-fault-injection"))));
        }
        return findings;
    }

    private static Finding activeFaults(String node, Faults faults) {
        return Finding.of(
                        FindingCode.FAULTS_INJECTED,
                        node,
                        node + " is running with injected faults",
                        Step.run(Split.HEAL.arguments()))
                .advising(List.of(Split.HEAL))
                .groupedBy()
                .with("forceDelayMs", faults.getForceDelayMs())
                .with("nothingSentTo", peers(faults, Link::getDropSent))
                .with("nothingReceivedFrom", peers(faults, Link::getDropReceived))
                .with("delayedWith", peers(faults, link -> link.getDelayMs() > 0));
    }

    private static List<String> peers(Faults faults, Predicate<Link> which) {
        return faults.getLinksList().stream().filter(which).map(Link::getNode).toList();
    }
}
