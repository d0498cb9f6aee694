package io.raftctl.doctor;

import io.raftctl.diagnosis.Assessment;
import io.raftctl.diagnosis.Cause;
import io.raftctl.diagnosis.Causes;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.Severity;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Reason;
import io.raftd.protocol.ErrorCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The combined result of all checks of {@code raftctl doctor}.
 *
 * @param view the result of the last poll
 * @param findings the findings, most severe first
 * @param checked the names of the checks that ran
 */
record Diagnosis(long timeMs, ClusterView view, List<Finding> findings, List<String> checked) {

    static Diagnosis of(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (Map.Entry<String, DoctorCheck> check : DoctorCheck.ALL) {
            findings.addAll(check.getValue().examine(facts));
        }
        findings.addAll(Assessment.of(facts.now()).advisories());
        findings.sort(Comparator.comparing(finding -> finding.code().severity()));
        // Several polls and the journals can show a divergence that a single poll does not.
        ClusterView view = facts.now();
        for (Finding finding : findings) {
            if (finding.code().isDivergence() && !view.isDiverged()) {
                view = view.with(new Reason(Reason.Code.DIVERGED, null, finding.message()));
            }
        }
        return new Diagnosis(
                facts.timeMs(),
                view,
                List.copyOf(findings),
                Stream.concat(
                                DoctorCheck.ALL.stream().map(Map.Entry::getKey),
                                Assessment.ruleNames().stream())
                        .toList());
    }

    List<Cause> causes() {
        return Causes.of(view, findings);
    }

    /** Returns the code that the command exits with. Warnings count even in a healthy cluster. */
    ErrorCode result() {
        if (view.isDiverged()) {
            return ErrorCode.DIVERGED;
        }
        return findings.stream().allMatch(finding -> finding.code().severity() == Severity.NOTE)
                ? ErrorCode.OK
                : ErrorCode.DEGRADED;
    }
}
