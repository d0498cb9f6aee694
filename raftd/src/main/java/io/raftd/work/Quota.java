package io.raftd.work;

/**
 * The work that a job may still do in its slice. The unit is the cost of encoding one byte. A job
 * checks the quota between two items, so it overdraws it by at most one item.
 */
public final class Quota {
    /** The cost of visiting one key, apart from its bytes. */
    public static final int KEY = 128;

    private long left;

    public Quota(long work) {
        left = work;
    }

    public void spend(long work) {
        left -= work;
    }

    public boolean isUsedUp() {
        return left <= 0;
    }

    long left() {
        return left;
    }
}
