package io.raftd.sim.campaign;

import io.raftd.sim.RunStatistics;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs the simulator with many seeds in parallel, until a goal is reached or a seed fails. */
final class Campaign {
    private final PrimitiveIterator.OfLong seeds;
    private final Predicate<RunStatistics> enough;
    private RunStatistics totals = RunStatistics.NONE;
    private boolean failed;

    private Campaign(PrimitiveIterator.OfLong seeds, Predicate<RunStatistics> enough) {
        this.seeds = seeds;
        this.enough = enough;
    }

    /**
     * Simulates one seed after another, until the totals satisfy {@code enough} or no seeds are
     * left. The first violation of an invariant stops all workers.
     */
    static RunStatistics run(
            PrimitiveIterator.OfLong seeds, int threads, Predicate<RunStatistics> enough) {
        return run(seeds, threads, Campaign::simulate, enough);
    }

    static RunStatistics run(
            PrimitiveIterator.OfLong seeds,
            int threads,
            Function<SimPlan, RunStatistics> simulation,
            Predicate<RunStatistics> enough) {
        Campaign campaign = new Campaign(seeds, enough);
        ExecutorService workers = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                all.add(workers.submit(() -> campaign.work(simulation)));
            }
            for (Future<?> worker : all) {
                worker.get();
            }
            campaign.totals.judged().checkFloors();
            return campaign.totals;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Error error ? error : new AssertionError(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } finally {
            campaign.stop();
            workers.shutdown();
        }
    }

    /** Runs a plan. If it fails, {@link Reproduction} minimizes and reports it. */
    static RunStatistics simulate(SimPlan plan) {
        try {
            return new Simulator(plan).runPlan();
        } catch (Violation violation) {
            throw Reproduction.of(plan, Reproduction::simulate).write();
        }
    }

    private void work(Function<SimPlan, RunStatistics> simulation) {
        for (Long seed = next(); seed != null; seed = next()) {
            try {
                add(simulation.apply(SimPlan.random(seed)));
            } catch (AssertionError failure) {
                stop();
                throw failure;
            }
        }
    }

    private synchronized @Nullable Long next() {
        return failed || !seeds.hasNext() || enough.test(totals) ? null : seeds.next();
    }

    private synchronized void add(RunStatistics one) {
        totals = totals.plus(one);
    }

    private synchronized void stop() {
        failed = true;
    }
}
