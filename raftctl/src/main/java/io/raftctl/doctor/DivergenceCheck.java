package io.raftctl.doctor;

import io.raftd.client.view.ClusterView.Alarm;

import java.util.List;

/**
 * Finds nodes whose log entries contradict the leader's. This happens after a node's directory is
 * restored from an older copy.
 */
final class DivergenceCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        return facts.now().alarms().stream()
                .filter(Alarm::isDiverged)
                .map(alarm -> contradiction(alarm.node()))
                .toList();
    }

    private static Finding contradiction(String node) {
        return Finding.of(
                FindingCode.DIVERGED,
                node,
                node + " holds entries that contradict the leader's, and ignores that leader:"
                        + " the directory of a node was put back from an older copy. Compare the"
                        + " logs; then give the node that is wrong an empty directory, and replace"
                        + " it",
                "member replace " + node + " " + node);
    }
}
