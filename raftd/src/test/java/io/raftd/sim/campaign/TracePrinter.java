package io.raftd.sim.campaign;

import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;

/**
 * Runs the simulator with seeds 1 to N, where N is the argument, and prints a hash of each run.
 * Comparing the output of different JVMs shows whether the simulator is deterministic.
 */
final class TracePrinter {
    private TracePrinter() {}

    public static void main(String... arguments) {
        long last = Long.parseLong(arguments[0]);
        for (long seed = 1; seed <= last; seed++) {
            Simulator world = new Simulator(SimPlan.random(seed));
            world.runPlan();
            System.out.printf("%d %016x%n", seed, world.trace());
        }
    }
}
