package io.raftd.sim;

import org.junit.jupiter.api.Test;

/**
 * Measures how quickly the simulator finds a bug. It runs consecutive seeds, starting at
 * {@code -Dhunt.from}, until one fails or {@code -Dhunt.seconds} have passed. The mutation tests
 * run this class; the regular test suite does not.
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
                        "seed %d, %d tried, %,d events: %s"
                                .formatted(
                                        seed, seed - from + 1, world.events().done(), e.headline()),
                        e);
            }
        }
    }
}
