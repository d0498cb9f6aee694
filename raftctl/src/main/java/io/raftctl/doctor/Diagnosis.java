package io.raftctl.doctor;

import io.raftctl.diagnosis.Assessment;
import io.raftctl.diagnosis.Cause;
import io.raftctl.diagnosis.Causes;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.diagnosis.Severity;
import io.raftctl.view.ClusterView;
import io.raftd.protocol.ErrorCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The combined result of all checks of {@code raftctl doctor}.
 *
 * @param view the result of the last poll
 * @param findings the findings, most severe first
 * @param checked the names of the checks that ran
 */
record Diagnosis(long timeMs, ClusterView view, List<Finding> findings, List<String> checked) {

    static Diagnosis of(ClusterFacts facts) {
        List<Finding> findings =
                new ArrayList<>(Assessment.inDetail(facts.now()).findings());
        findings.removeIf(finding -> isJudgedOverTime(finding, facts));
        for (Map.Entry<String, DoctorCheck> check : DoctorCheck.ALL) {
            findings.addAll(check.getValue().examine(facts));
        }
        findings.sort(Comparator.comparing(finding -> finding.code().severity()));
        // Several polls can show a divergence that a single poll does not.
        ClusterView view = findings.stream()
                .filter(finding -> finding.code().isDivergence())
                .findFirst()
                .map(finding -> facts.now().withConflict(finding.message()))
                .orElse(facts.now());
        List<String> checked = new ArrayList<>(List.of("health"));
        checked.addAll(Assessment.ruleNames());
        DoctorCheck.ALL.forEach(check -> checked.add(check.getKey()));
        return new Diagnosis(facts.timeMs(), view, List.copyOf(findings), checked);
    }

    /**
     * Returns whether several polls know better than the last one alone. They have more digests to
     * compare, and show whether a broken link, and so its effect, lasts.
     */
    private static boolean isJudgedOverTime(Finding finding, ClusterFacts facts) {
        return switch (finding.code()) {
            case NETWORK_SPLIT, BROKEN_LINKS, NO_CONNECTION -> true;
            case DIVERGED -> finding.evidence().containsKey("digestIndex");
            case NO_SPARE ->
                facts.first().brokenLinks().isEmpty()
                        && facts.now().usableVoters().size()
                                == Objects.requireNonNull(facts.now().quorum()).voters();
            default -> false;
        };
    }

    List<Cause> causes() {
        return Causes.of(view, findings);
    }

    /** Returns the code that the command exits with. Warnings count even in a healthy cluster. */
    ErrorCode result() {
        if (Assessment.of(view).has(FindingCode.DIVERGED)) {
            return ErrorCode.DIVERGED;
        }
        return findings.stream().allMatch(finding -> finding.code().severity() == Severity.NOTE)
                ? ErrorCode.OK
                : ErrorCode.DEGRADED;
    }
}
