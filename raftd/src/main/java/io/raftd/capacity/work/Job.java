package io.raftd.capacity.work;

/** Work that runs in slices. */
@FunctionalInterface
public interface Job {
    /**
     * Works until the quota is used up, and returns whether to run again. A job that has to wait
     * for something returns false, and is submitted again when the wait is over. Or it calls
     * {@link Quota#await} and returns true.
     */
    boolean run(Quota quota);
}
