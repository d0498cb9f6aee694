package io.raftd.capacity.work;

/**
 * Work that runs on the event loop in short slices, so that a large task does not hold up other
 * clients.
 */
@FunctionalInterface
public interface Job {
    /**
     * Works until the job is done or has used up its budget. Returns true if it wants another
     * slice.
     *
     * <p>To wait, a job either calls {@link WorkBudget#await} and returns true, or returns false
     * and has itself submitted again later.
     */
    boolean run(WorkBudget budget);
}
