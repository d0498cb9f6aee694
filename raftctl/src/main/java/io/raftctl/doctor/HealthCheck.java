package io.raftctl.doctor;

import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.diagnosis.Findings;

import java.util.List;

/**
 * Reports what {@code raftctl health} finds, in more detail. It leaves diverged replicas and nodes
 * of other clusters to the checks that know more about them.
 */
final class HealthCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        return new Findings(facts.now())
                .inDetail(facts.maxLag()).stream()
                        .filter(finding -> finding.code() != FindingCode.DIVERGED
                                && finding.code() != FindingCode.OTHER_CLUSTER)
                        .toList();
    }
}
