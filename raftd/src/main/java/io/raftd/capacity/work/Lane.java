package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * The queue of one client's jobs, which take turns within the lane's slices. The {@link Scheduler}
 * shares the loop among lanes, so a client gains nothing by having many jobs.
 */
public final class Lane implements Executor {
    /**
     * The fixed cost of each run of a job, which bounds the runs in a turn even if they do nothing.
     */
    private static final int SLICE_COST = 4 * WorkBudget.KEY;

    private final Scheduler scheduler;
    private final BooleanSupplier ready;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>(2);
    private WorkBudget budget = new WorkBudget(0);

    /** Whether the scheduler has this lane in a queue, or is running it. */
    boolean scheduled;

    Lane(Scheduler scheduler, BooleanSupplier ready) {
        this.scheduler = scheduler;
        this.ready = ready;
    }

    /**
     * Queues a job. The job never starts within this call, but only when the scheduler next runs
     * this lane.
     */
    public void submit(Job job) {
        jobs.add(job);
        scheduler.schedule(this);
    }

    /**
     * Queues a short task that runs once. If the task does more than about one lookup of a key, it
     * must report that work with {@link #spend}.
     */
    @Override
    public void execute(Runnable task) {
        submit(_ -> {
            task.run();
            return false;
        });
    }

    /**
     * Runs a job at once in the rest of this lane's slice, and queues it only if it does not
     * finish. Use this for a job that is usually short. While it waited for a later turn, it would
     * hold its memory, and a read would keep overwritten data alive.
     */
    public void continueWith(Job job) {
        if (job.run(budget)) {
            submit(job);
        }
    }

    /**
     * Counts work, in the unit of {@link WorkBudget}, against this lane's current slice. It has no
     * effect while the lane is not running.
     */
    public void spend(long work) {
        budget.spend(work);
    }

    /**
     * Schedules the lane again if it has jobs and its {@code ready} condition holds. Call this when
     * that condition may have become true, for example when the client's socket can take more data.
     */
    public void resume() {
        if (!scheduled && canRun()) {
            scheduler.schedule(this);
        }
    }

    public boolean hasJobs() {
        return !jobs.isEmpty();
    }

    boolean canRun() {
        return hasJobs() && ready.getAsBoolean();
    }

    /**
     * Runs the lane's jobs until they have done about {@code work}, in the unit of
     * {@link WorkBudget}, or none can run. Returns the work that they did.
     */
    long run(long work) {
        budget = new WorkBudget(work);
        while (!budget.isUsedUp() && canRun()) {
            Job job = jobs.remove();
            boolean again = job.run(budget);
            Wakeup awaited = budget.takeSignal();
            if (again && awaited != null) {
                awaited.then(() -> submit(job));
            } else if (again) {
                jobs.add(job);
            }
            budget.spend(SLICE_COST);
        }
        return work - budget.left();
    }
}
