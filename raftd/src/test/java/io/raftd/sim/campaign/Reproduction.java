package io.raftd.sim.campaign;

import static java.util.stream.Collectors.joining;

import io.raftd.sim.Fault;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Minimizes a failing simulator run, and reports how to reproduce it.
 *
 * @param drawn the seed's original plan
 * @param plan the minimized plan. Every kind of fault in this plan is needed for the failure.
 * @param violation the failure of the minimized plan
 */
record Reproduction(SimPlan drawn, SimPlan plan, Violation violation) {
    private static final Path REPORTS = Path.of("target", "simulation");
    private static final int LINES = 20_000;

    /** Runs a plan and returns the violation, or null if the run passes. */
    interface Runner {
        @Nullable
        Violation run(SimPlan plan);
    }

    /**
     * Removes one kind of fault after another from a failing plan, as long as the plan keeps
     * failing. The final violation may differ from the original violation.
     */
    static Reproduction of(SimPlan drawn, Runner runner) {
        SimPlan plan = drawn;
        Violation last = runner.run(drawn);
        if (last == null) {
            throw new AssertionError("not deterministic: fails once and passes again: " + drawn);
        }
        boolean smaller = true;
        while (smaller) {
            smaller = false;
            for (Fault fault : plan.faults()) {
                SimPlan fewer = without(plan, fault);
                Violation still = runner.run(fewer);
                if (still != null) {
                    plan = fewer;
                    last = still;
                    smaller = true;
                    break;
                }
            }
        }
        return new Reproduction(drawn, plan, last);
    }

    private static SimPlan without(SimPlan plan, Fault fault) {
        Set<Fault> rest = EnumSet.copyOf(plan.faults());
        rest.remove(fault);
        return plan.withFaults(rest);
    }

    /** Implements {@link Runner} with the real simulator. */
    static @Nullable Violation simulate(SimPlan plan) {
        try {
            new Simulator(plan, LINES).runPlan();
            return null;
        } catch (Violation violation) {
            return violation;
        }
    }

    /** Returns the Maven command that reproduces the failure. */
    String command() {
        String faults = plan.faults().equals(drawn.faults())
                ? ""
                : " -Dsim.faults=" + plan.faults().stream().map(Fault::name).collect(joining(","));
        return "mvn test -Dtest=SimulationTest#invariantsHoldUnderFaults -Dseed=" + plan.seed()
                + faults;
    }

    AssertionError write() {
        return write(REPORTS);
    }

    /**
     * Writes the report of the run to a file in {@code directory}. Returns an error for the test to
     * throw. The error names the file and the command that reproduces the failure.
     */
    AssertionError write(Path directory) {
        Path file = directory.resolve("seed-" + plan.seed() + ".txt");
        String text = "seed %d violates: %s%nagain: %s%n"
                .formatted(plan.seed(), violation.headline(), command());
        try {
            Files.createDirectories(directory);
            Files.writeString(file, text + violation.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new AssertionError(text + "timeline: " + file.toAbsolutePath(), violation);
    }
}
