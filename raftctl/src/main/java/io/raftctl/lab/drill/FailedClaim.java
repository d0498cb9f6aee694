package io.raftctl.lab.drill;

import java.util.ArrayList;
import java.util.List;

/** Thrown when a step of a failure drill finds that the cluster does not behave as expected. */
final class FailedClaim extends RuntimeException {
    private final transient StepResult step;

    FailedClaim(StepResult step) {
        super("claim " + step.claim() + " is false");
        this.step = step;
    }

    /** Returns the expected result and each observation that contradicts it, one per line. */
    List<String> details() {
        List<String> lines = new ArrayList<>(List.of("expected: " + step.statement()));
        step.evidence().stream()
                .filter(fact -> !fact.fits())
                .forEach(fact -> lines.add("observed: " + fact.what()));
        return lines;
    }
}
