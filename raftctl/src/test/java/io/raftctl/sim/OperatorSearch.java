package io.raftctl.sim;

import io.raftd.sim.Violation;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs seeds until one fails. Only {@link OperatorMutantsTest} runs this class. */
class OperatorSearch {
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void troubles() {
        search(seed -> new OperatedRun(seed, 1).run());
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void mistakes() {
        search(seed -> new MistakenRun(seed, 1).run());
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void elections() {
        search(seed -> new ElectionRun(seed, 1).run());
    }

    private static void search(LongConsumer run) {
        long first = Long.getLong("hunt.from", 1);
        for (long seed = first; seed < first + OperatorTest.SOAK_SEEDS; seed++) {
            try {
                run.accept(seed);
            } catch (Violation violation) {
                throw new Violation("seed " + seed + ": " + violation.headline(), "", violation);
            }
        }
    }
}
