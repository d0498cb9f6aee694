package io.raftctl.doctor;

import io.raftd.client.view.ClusterView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The combined result of all checks of {@code raftctl doctor}.
 *
 * @param view the result of the last poll
 * @param findings the findings, most severe first
 * @param checked the names of the checks that ran
 */
record Diagnosis(
        long timeMs,
        DiagnosisVerdict verdict,
        ClusterView view,
        List<Finding> findings,
        List<String> checked) {
    static Diagnosis of(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (Map.Entry<String, DoctorCheck> check : DoctorCheck.ALL) {
            findings.addAll(check.getValue().examine(facts));
        }
        findings.sort(Comparator.comparing(finding -> finding.code().severity()));
        return new Diagnosis(
                facts.timeMs(),
                DiagnosisVerdict.of(findings),
                facts.now(),
                List.copyOf(findings),
                DoctorCheck.ALL.stream().map(Map.Entry::getKey).toList());
    }
}
