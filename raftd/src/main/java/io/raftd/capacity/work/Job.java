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
     * <p>A job can wait for something, such as a read from disk, in two ways. It can return false,
     * and rely on the code that submitted it to submit it again when the wait is over. Or it can
     * pass a {@link Signal} to {@link Quota#await} and return true. The job then runs again when
     * that signal fires.
     */
    boolean run(Quota quota);
}
