package io.raftd.sim.campaign;

import io.raftd.sim.RunStatistics;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Covers the crash points that are too rare for a random crash. A run that reaches a new point is
 * repeated with a crash there. Both runs are equal up to that moment, so the crash misses only if
 * the faults have ended by then.
 */
final class AimedCrashes {
    private final Set<String> covered = ConcurrentHashMap.newKeySet();

    /**
     * Returns the totals of the plan's run and of its repetitions. The judged shares are those of
     * the first run alone, because the repetitions are not independent of it.
     */
    RunStatistics simulate(SimPlan plan) {
        RunStatistics first = Campaign.simulate(plan);
        return repeat(plan, Set.of(), first).withJudged(first.judged());
    }

    private RunStatistics repeat(SimPlan plan, Set<String> aims, RunStatistics run) {
        RunStatistics totals = run;
        for (String point :
                run.uncoveredCrashPoints().stream().filter(covered::add).toList()) {
            Set<String> more = new TreeSet<>(aims);
            more.add(point);
            RunStatistics aimed = crashAt(plan, more);
            if (aimed.uncoveredCrashPoints().contains(point)) {
                covered.remove(point);
            } else {
                // The recovery from this crash may reach further points.
                totals = totals.plus(repeat(plan, more, aimed));
            }
        }
        return totals;
    }

    static RunStatistics crashAt(SimPlan plan, Set<String> points) {
        Simulator world = new Simulator(plan);
        world.crashPoints().aimAt(points);
        try {
            return world.runPlan();
        } catch (Violation violation) {
            throw new AssertionError(
                    "seed %d violates: %s%nagain: %s '-Dsim.crashes=%s'"
                            .formatted(
                                    plan.seed(),
                                    violation.headline(),
                                    new Reproduction(plan, plan, violation).command(),
                                    String.join(",", points)),
                    violation);
        }
    }
}
