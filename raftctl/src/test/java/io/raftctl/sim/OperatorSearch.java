package io.raftctl.sim;

import io.raftd.sim.Violation;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs seeds until one fails. Only {@link OperatorMutantsTest} runs this class. */
class OperatorSearch {
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void runsSeedsUntilOneFails() {
        for (long seed = 1; seed <= OperatorTest.SOAK_SEEDS; seed++) {
            try {
                new OperatedRun(seed, 1).run();
            } catch (Violation violation) {
                throw new Violation("seed " + seed + ": " + violation.headline(), "", violation);
            }
        }
    }
}
