package io.raftctl.lab.drill;

import java.util.List;

/**
 * The result of one drill step. A step performs an action and checks a claim about how the cluster
 * responds.
 *
 * @param number the step's position, starting at 1
 * @param claim the claim's stable name, for scripts
 * @param action describes what the step did
 * @param statement describes the expected result
 */
record StepResult(
        int number,
        String claim,
        String action,
        String statement,
        List<Evidence.Fact> evidence,
        long elapsedMs) {
    StepResult {
        evidence = List.copyOf(evidence);
        if (evidence.isEmpty()) {
            throw new IllegalArgumentException("there is no evidence for claim " + claim);
        }
    }

    /** Returns whether all evidence supports the claim. */
    boolean holds() {
        return evidence.stream().allMatch(Evidence.Fact::fits);
    }
}
