package io.raftctl.doctor;

import io.raftctl.cluster.MemberAdvice;
import io.raftctl.cluster.MemberLookup;
import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.BrokenLink;
import io.raftd.client.view.ClusterView;
import io.raftd.text.Step;
import io.raftd.text.WireText;

import java.util.ArrayList;
import java.util.List;

/**
 * A check of {@code raftctl doctor} that finds members that cannot connect to each other, although
 * raftctl can reach both of them. To ignore brief reconnects, the check reports a connection only
 * if it is missing in both the first and the last status poll.
 */
final class ConnectionCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<BrokenLink> earlier = facts.first().brokenLinks();
        List<BrokenLink> lasting = facts.now().brokenLinks().stream()
                .filter(link -> earlier.stream().anyMatch(each -> ends(each).equals(ends(link))))
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (BrokenLink link : lasting) {
            boolean oneWay = lasting.stream().noneMatch(link::isReverseOf);
            // AddressCheck reports a member that has moved, once for all its links.
            boolean moved =
                    link.misdirected() && MemberLookup.newAddress(facts.now(), link.to()) != null;
            boolean twice = link.from().name().compareTo(link.to().name()) > 0
                    && lasting.stream()
                            .anyMatch(back -> back.isReverseOf(link)
                                    && !back.misdirected()
                                    && !link.misdirected());
            if (!moved && !twice) {
                findings.add(unconnected(facts.now(), link, oneWay));
            }
        }
        return findings;
    }

    private static List<String> ends(BrokenLink link) {
        return List.of(link.from().name(), link.to().name());
    }

    /** Returns the ids of the members that have no connection to the node. */
    static List<String> unconnectedTo(ClusterFacts facts, String node) {
        return facts.members().stream()
                .filter(member -> member.status().getProblemsList().stream()
                        .anyMatch(
                                problem -> WireText.linkProblem(problem).peer().equals(node)))
                .map(Answer::name)
                .toList();
    }

    private static Finding unconnected(ClusterView view, BrokenLink link, boolean oneWay) {
        return Finding.of(
                        FindingCode.NO_CONNECTION,
                        ends(link),
                        link.reason().message(),
                        Step.run("-e", link.from().actualAddress(), "status", "-o", "wide"))
                .advising(new MemberAdvice(view).link(link))
                .explained("The opposite direction " + (oneWay ? "works." : "fails too."))
                .with("from", link.from().name())
                .with("to", link.to().name())
                .with("cause", link.cause())
                .with("oneWay", oneWay);
    }
}
