package io.raftd.capacity.work;

import org.jspecify.annotations.Nullable;

/**
 * The work that a job may still do in its slice. The unit is the cost of encoding one byte. A job
 * checks its budget between two items, such as keys, so it exceeds it by at most one item.
 */
public final class WorkBudget {
    /** The work of visiting one key, not counting the bytes of the key and its value. */
    public static final int KEY = 128;

    private long left;
    private @Nullable Wakeup awaited;

    public WorkBudget(long work) {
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

    /** Ends the slice without blocking. The job runs again when {@code wakeup} fires. */
    public void await(Wakeup wakeup) {
        awaited = wakeup;
    }

    /**
     * Ends the slice without naming what to wait for. Use it only for work that the event loop
     * tries again after each input anyway, such as applying a log entry.
     */
    public void suspend() {
        await(new Wakeup());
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
     * that the next job can use the rest of this budget.
     */
    @Nullable
    Wakeup takeSignal() {
        Wakeup wakeup = awaited;
        awaited = null;
        return wakeup;
    }

    public long left() {
        return left;
    }
}
