package io.raftd.capacity.work;

import org.jspecify.annotations.Nullable;

/**
 * The work that a job may still do in its slice. The unit is the cost of encoding one byte. A job
 * checks the quota between two items, so it overdraws it by at most one item.
 */
public final class Quota {
    /** The cost of visiting one key, apart from its bytes. */
    public static final int KEY = 128;

    private long left;
    private @Nullable Signal awaited;

    public Quota(long work) {
        left = work;
    }

    public void spend(long work) {
        left -= work;
    }

    /** Pays for a plain copy, which is much cheaper than encoding. */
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

    /** Ends the slice of work that is tried again after each input, and so needs no signal. */
    public void suspend() {
        await(new Signal());
    }

    /** Returns whether the slice has ended for a wait, so that trying again at once is useless. */
    public boolean isWaiting() {
        return awaited != null;
    }

    /** Returns what the job waits for, or null, and frees the quota for the next job. */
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
