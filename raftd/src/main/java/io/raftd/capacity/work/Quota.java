package io.raftd.capacity.work;

import org.jspecify.annotations.Nullable;

/**
 * The amount of work that a job may still do before it must give the event loop back. One such run
 * of a job is a <i>slice</i>. The unit of work is the cost of encoding one byte. A job checks the
 * quota between two items, such as keys, so it exceeds the quota by at most one item.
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

    /** Ends the slice, because the job cannot go on until the signal fires. */
    public void await(Signal signal) {
        awaited = signal;
    }

    /**
     * Ends the slice without naming a signal to wait for. This is for work that needs no signal,
     * because the event loop tries it again anyway after each message, request or other input.
     * Applying a log entry is such work.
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
