package io.raftd.capacity.work;

/**
 * Work that runs on the event loop in short slices, so that a large task does not hold up other
 * clients.
 */
@FunctionalInterface
public interface Job {
    /**
     * Runs one slice: works until the job is done or has used up {@code quota}, the amount of work
     * that this slice may do. Returns true if the job wants another slice.
     *
     * <p>A job can wait for something in two ways. It can return false, and have its owner submit
     * it again when the wait is over. Or it can call {@link Quota#await} and return true, and then
     * runs again when the {@link Signal} that it has passed to that method fires.
     */
    boolean run(Quota quota);
}
