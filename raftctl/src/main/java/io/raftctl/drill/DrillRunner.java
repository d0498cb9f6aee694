package io.raftctl.drill;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Plays steps one by one, and tells each when it has been played. */
final class DrillRunner {
    private final Consumer<StepResult> listener;
    private int number;

    /** Does what a step says, and collects what is seen of it. */
    interface StepBody {
        void run(Evidence evidence);
    }

    DrillRunner(Consumer<StepResult> listener) {
        this.listener = listener;
    }

    /**
     * Plays the next step.
     *
     * @param claim its name, for scripts
     * @param action what is done
     * @param statement what is claimed to come of it
     * @throws FailedClaim when anything that is seen is otherwise; the step has been told then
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
