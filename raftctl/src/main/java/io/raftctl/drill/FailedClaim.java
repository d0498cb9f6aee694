package io.raftctl.drill;

/** A drill claims what was seen not to be so. */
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
