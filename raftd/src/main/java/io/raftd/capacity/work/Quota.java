package io.raftd.capacity.work;

import org.jspecify.annotations.Nullable;

/**
 * The amount of work that a job may still do before it must give the event loop back. A <i>job</i>
 * is a long task, such as a large read, that runs on the event loop in short parts called
 * <i>slices</i>. The unit of work is the cost of encoding one byte. A job checks the quota between
 * two items, such as keys, so it exceeds the quota by at most one item.
 */
public final class Quota {
    /** The work of visiting one key, not counting the bytes of the key and its value. */
    public static final int KEY = 128;

    private long left;
    private @Nullable Signal awaited;

    public Quota(long work) {
        left = work;
    }

    public void spend(long work) {
        left -= work;
    }

    /** Counts the work of copying bytes, which is much cheaper than encoding them. */
    public void spendCopying(long bytes) {
        spend(bytes / 16);
    }

    public boolean isUsedUp() {
        return left <= 0 || awaited != null;
    }

    /**
     * Ends the slice, because the job cannot go on until {@code signal} fires. The method does not
     * block. It makes {@link #isUsedUp} true, so that the job returns, and notes the signal so that
     * the job can be run again when it fires.
     */
    public void await(Signal signal) {
        awaited = signal;
    }

    /**
     * Ends the slice because the job must wait, but names no signal that will wake the job. Use it
     * only for work that the event loop tries again anyway after each message, request or other
     * input, such as applying a Raft log entry.
     */
    public void suspend() {
        await(new Signal());
    }

    /**
     * Returns whether the slice has ended because the job is waiting for something, and not because
     * it has run out of work units. Running the job again at once would then be useless.
     */
    public boolean isWaiting() {
        return awaited != null;
    }

    /**
     * Returns the signal that the job has asked to wait for, or null. It also clears the wait, so
     * that the next job can use the rest of this quota.
     */
    @Nullable
    Signal takeSignal() {
        Signal signal = awaited;
        awaited = null;
        return signal;
    }

    public long left() {
        return left;
    }
}
