package io.raftctl.drill;

/** Thrown when a step of a failure drill finds that the cluster does not behave as expected. */
final class FailedClaim extends RuntimeException {
    FailedClaim(StepResult step) {
        super("claim " + step.claim() + " is false: " + step.statement() + "; seen: "
                + step.evidence().stream()
                        .filter(seen -> !seen.fits())
                        .map(Evidence.Fact::what)
                        .reduce((a, b) -> a + "; " + b)
                        .orElseThrow());
    }
}
