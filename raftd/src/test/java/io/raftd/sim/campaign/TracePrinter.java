package io.raftd.sim.campaign;

import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;

/**
 * Runs the simulator and prints a hash of each run. The arguments are the number of seeds and,
 * unless it is 1, the first seed. Comparing the output of different JVMs shows whether the
 * simulator is deterministic.
 */
final class TracePrinter {
    private TracePrinter() {}

    public static void main(String... arguments) {
        long count = Long.parseLong(arguments[0]);
        long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : 1;
        for (long seed = first; seed < first + count; seed++) {
            Simulator world = new Simulator(SimPlan.random(seed));
            world.runPlan();
            System.out.printf("%d %016x%n", seed, world.trace());
        }
    }
}
