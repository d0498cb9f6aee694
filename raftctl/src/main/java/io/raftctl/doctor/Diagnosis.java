package io.raftctl.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What the checks found.
 *
 * @param findings the worst first
 * @param checked what was looked into
 */
record Diagnosis(
        long timeMs,
        DiagnosisVerdict verdict,
        int nodesAsked,
        int nodesAnswered,
        List<Finding> findings,
        List<String> checked) {
    static Diagnosis of(ClusterFacts seen) {
        List<Finding> findings = new ArrayList<>();
        for (DoctorCheck check : DoctorCheck.ALL) {
            findings.addAll(check.examine(seen));
        }
        findings.sort(Comparator.comparing(finding -> finding.code().severity()));
        return new Diagnosis(
                seen.timeMs(),
                DiagnosisVerdict.of(findings),
                seen.now().nodes().size(),
                seen.answers().size(),
                List.copyOf(findings),
                DoctorCheck.ALL.stream().map(DoctorCheck::subject).toList());
    }
}
