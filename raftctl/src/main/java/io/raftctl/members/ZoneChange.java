package io.raftctl.members;

import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftctl.cluster.view.NodeView;
import io.raftd.quorum.Voters;

import java.util.Set;
import java.util.stream.Collectors;

/** Which zones the cluster can lose before and after a membership change. */
record ZoneChange(ZoneReport before, ZoneReport after) {
    static ZoneChange of(Voters<NodeView> before, Voters<NodeView> after) {
        return new ZoneChange(ZoneReport.of(before), ZoneReport.of(after));
    }

    boolean changesVoters() {
        return !disks(before).equals(disks(after));
    }

    private static Set<String> disks(ZoneReport report) {
        return report.zones().voters().current().stream()
                .map(voter -> String.valueOf(voter.diskId()))
                .collect(Collectors.toSet());
    }
}
