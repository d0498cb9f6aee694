package io.raftctl.doctor;

import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.LinkFindings;
import io.raftctl.view.BrokenLink;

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
        return LinkFindings.of(facts.now(), lasting);
    }

    private static List<String> ends(BrokenLink link) {
        return List.of(link.from().name(), link.to().name());
    }
}
