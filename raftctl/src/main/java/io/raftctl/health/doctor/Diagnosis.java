package io.raftctl.health.doctor;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Cause;
import io.raftctl.cluster.diagnosis.Causes;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.Severity;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.ErrorCode;

import java.util.Comparator;
import java.util.List;

/**
 * What {@code raftctl doctor} reports.
 *
 * @param findings all findings of the {@link Assessment}, most severe first
 */
record Diagnosis(long timeMs, ClusterView view, List<Finding> findings) {
    static Diagnosis of(long timeMs, ClusterView view) {
        return new Diagnosis(
                timeMs,
                view,
                Assessment.inDetail(view).findings().stream()
                        .sorted(Comparator.comparing(finding -> finding.code().severity()))
                        .toList());
    }

    List<Cause> causes() {
        return Causes.of(view, findings);
    }

    /** Returns the code that the command exits with. Warnings count even in a healthy cluster. */
    ErrorCode result() {
        if (Assessment.of(view).verdict() == Verdict.DIVERGED) {
            return ErrorCode.DIVERGED;
        }
        return findings.stream().allMatch(finding -> finding.code().severity() == Severity.NOTE)
                ? ErrorCode.OK
                : ErrorCode.DEGRADED;
    }
}
