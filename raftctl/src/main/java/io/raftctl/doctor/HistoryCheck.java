package io.raftctl.doctor;

import io.raftctl.cluster.FeatureLevelStatus;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;

import java.util.List;

/**
 * A check of {@code raftctl doctor} that mentions a history which has not been started. Otherwise
 * the operator would miss it only after the first accident.
 */
final class HistoryCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        NodeView leader = facts.now().leaderNode();
        Status status = leader == null ? null : leader.status();
        // A leader that is too old to report its automatic level may not know the command.
        if (status == null
                || status.getAutomaticFeatureLevel() == 0
                || status.getCoordination().getHistoryLimitBytes() > 0) {
            return List.of();
        }
        List<String> enable = List.of("kv", "history", "--enable");
        String message = "the cluster keeps no history of changes"
                + (new FeatureLevelStatus(status).historyBringsCallers()
                        ? ", and its log names no callers"
                        : "");
        return List.of(Finding.of(FindingCode.NO_HISTORY, List.of(), message, Step.run(enable))
                .advising(List.of(Step.note("to record from now on:").command(enable))));
    }
}
