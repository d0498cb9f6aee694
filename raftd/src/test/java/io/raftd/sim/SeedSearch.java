package io.raftd.sim;

import org.junit.jupiter.api.Test;

/**
 * Measures how quickly the simulator finds a bug. Runs one simulation per seed, counting up from
 * {@code -Dhunt.from}. Stops when a simulation fails or after {@code -Dhunt.seconds} seconds. This
 * class is run only by the mutation tests, not by the regular test suite.
 */
class SeedSearch {
    @Test
    void runsSeedsUntilOneFails() {
        long from = Long.getLong("hunt.from", 1);
        long end = System.nanoTime() + Long.getLong("hunt.seconds", 60) * SimPlan.SECOND;
        for (long seed = from; System.nanoTime() - end < 0; seed++) {
            System.out.println("seed " + seed);
            Simulator world = new Simulator(SimPlan.random(seed));
            try {
                world.runPlan();
            } catch (Violation e) {
                throw new Violation(
                        "seed %d failed (seeds tried: %d) after %,d events: %s"
                                .formatted(
                                        seed, seed - from + 1, world.events().done(), e.headline()),
                        e);
            }
        }
    }
}
