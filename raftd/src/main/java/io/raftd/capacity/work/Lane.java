package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * The jobs of one client, which take turns. The {@link Scheduler} shares the loop among lanes, so a
 * client gains nothing by having many jobs.
 */
public final class Lane implements Executor {
    /** The least that a slice costs, which bounds the number of slices in a turn. */
    private static final int SLICE_COST = 4 * Quota.KEY;

    private final Scheduler scheduler;
    private final BooleanSupplier ready;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>(2);
    private Quota quota = new Quota(0);

    /** Whether the scheduler has this lane in a queue, or is running it. */
    boolean scheduled;

    Lane(Scheduler scheduler, BooleanSupplier ready) {
        this.scheduler = scheduler;
        this.ready = ready;
    }

    /** Queues a job. It never runs within this call. */
    public void submit(Job job) {
        jobs.add(job);
        scheduler.schedule(this);
    }

    /** Queues a short task. The task reports any work beyond a lookup to {@link #spend}. */
    @Override
    public void execute(Runnable task) {
        submit(unused -> {
            task.run();
            return false;
        });
    }

    /**
     * Runs a job within the slice that is running in this lane, and queues it only if that is not
     * enough. Short jobs thus finish before they hold anything across a turn.
     */
    public void continueWith(Job job) {
        if (job.run(quota)) {
            submit(job);
        }
    }

    /** Charges work to the slice that is running in this lane, if there is one. */
    public void spend(long work) {
        quota.spend(work);
    }

    /** Continues the jobs of a lane that was not ready, if it is ready now. */
    public void resume() {
        if (!scheduled && canRun()) {
            scheduler.schedule(this);
        }
    }

    boolean canRun() {
        return !jobs.isEmpty() && ready.getAsBoolean();
    }

    /** Runs jobs for about {@code work}, and returns the work that they did. */
    long run(long work) {
        quota = new Quota(work);
        while (!quota.isUsedUp() && canRun()) {
            Job job = jobs.remove();
            boolean again = job.run(quota);
            Signal awaited = quota.takeSignal();
            if (again && awaited != null) {
                awaited.then(() -> submit(job));
            } else if (again) {
                jobs.add(job);
            }
            quota.spend(SLICE_COST);
        }
        return work - quota.left();
    }
}
