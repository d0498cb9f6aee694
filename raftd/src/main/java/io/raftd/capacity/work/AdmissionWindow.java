package io.raftd.capacity.work;

/**
 * Limits the work in flight to what has lately been finished within a short time, the horizon. So
 * whatever is admitted waits about that long at most, however slow the disks or links are. While
 * work takes less time than that, the window doubles with each round trip. Times are in ns.
 */
public final class AdmissionWindow {
    public static final long LONGEST_HORIZON = 400_000_000;

    /** The size after a quiet time, and if even a single round trip exceeds the horizon. */
    private static final long LEAST = 512 << 10;

    private final long horizon;

    /** The finished work, which fades at a rate that keeps one horizon's worth of it. */
    private double finished;

    private long finishedAt;

    public AdmissionWindow(long horizon, long now) {
        this.horizon = Math.min(horizon, LONGEST_HORIZON);
        finishedAt = now;
    }

    /** Returns the cost that may be in flight. The last piece of work may exceed it. */
    public long size(long now) {
        return Math.max(LEAST, (long) recent(now));
    }

    /** Counts finished work. A single huge piece says little about the rate. */
    public void finished(long cost, long now) {
        finished = recent(now) + Math.min(cost, size(now));
        finishedAt = now;
    }

    /**
     * Counts work that has taken {@code took}. If that exceeds the horizon, only a part of it
     * counts. Otherwise a batch that finishes at once would keep the window at its own size,
     * however long it took, and each overfilling would add to that.
     */
    public void finished(long cost, long took, long now) {
        finished(took <= horizon ? cost : (long) (cost * ((double) horizon / took)), now);
    }

    private double recent(long now) {
        return finished * Math.max(0, 1 - (double) (now - finishedAt) / horizon);
    }
}
