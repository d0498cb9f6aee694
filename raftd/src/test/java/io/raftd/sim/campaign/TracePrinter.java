package io.raftd.sim.campaign;

import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;

/** Simulates seeds 1 to N and prints the hash of each run, for comparison across JVMs. */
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
