package io.raftctl.lab.drill;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the steps of a failure drill. It gives each step a number, measures the step's duration, and
 * passes the result to a listener.
 */
final class DrillRunner {
    private final Consumer<StepResult> listener;
    private int number;

    /** Performs a step's action and records the observations. */
    interface StepBody {
        void run(Evidence evidence);
    }

    DrillRunner(Consumer<StepResult> listener) {
        this.listener = listener;
    }

    /**
     * Runs the next step. A step performs an action and checks a claim about the result.
     *
     * @param claim the claim's stable name, for scripts
     * @param action describes what the step does
     * @param statement describes the expected result
     * @throws FailedClaim if an observation contradicts the claim. The listener still gets the
     *     result.
     */
    void step(String claim, String action, String statement, StepBody body) {
        long start = System.nanoTime();
        Evidence evidence = new Evidence();
        body.run(evidence);
        long elapsed = System.nanoTime() - start;
        StepResult step = new StepResult(
                ++number,
                claim,
                action,
                statement,
                evidence.all(),
                TimeUnit.NANOSECONDS.toMillis(elapsed));
        listener.accept(step);
        if (!step.holds()) {
            throw new FailedClaim(step);
        }
    }
}
