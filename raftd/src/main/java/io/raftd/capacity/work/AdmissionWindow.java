package io.raftd.capacity.work;

/**
 * Limits how much work, such as writes to the Raft log, may be in progress at once. Each piece of
 * work has a <i>cost</i>, its size in bytes. The limit for the total cost is the <i>window</i>. It
 * is about the cost of the work that was finished within a short recent time, the <i>horizon</i>.
 * So newly admitted work waits for about one horizon at most, however slow the disks or links are.
 * As long as work finishes much faster than the horizon, the window grows quickly: it about doubles
 * each time that a full window of work is finished. Work that takes longer than the horizon even by
 * itself would keep the window at its least size, so the horizon can be {@linkplain #stretchTo
 * stretched}.
 *
 * <p>For example, if 10 MiB per second are finished and the horizon is 400 ms, the window is about
 * 4 MiB. All times in this class are in ns.
 */
public final class AdmissionWindow {
    /** The longest horizon, unless it is stretched. */
    public static final long LONGEST_HORIZON = 400_000_000;

    /**
     * The smallest size of the window, in bytes. The window falls to this size when little work has
     * finished lately, because the node was idle or the work is very slow.
     */
    private static final long LEAST = 512 << 10;

    private final long usualHorizon;
    private long horizon;

    /**
     * The cost of the recently finished work, as of {@link #finishedAt}. It decays, so that at a
     * steady rate it equals the work of one horizon.
     */
    private double finished;

    private long finishedAt;

    public AdmissionWindow(long horizon, long now) {
        usualHorizon = Math.min(horizon, LONGEST_HORIZON);
        this.horizon = usualHorizon;
        finishedAt = now;
    }

    /** Makes the horizon at least this long, until the next call. */
    public void stretchTo(long least) {
        horizon = Math.max(usualHorizon, least);
    }

    /**
     * Returns the size of the window. The caller admits work while less than this is in progress,
     * so the last piece may exceed it.
     */
    public long size(long now) {
        return Math.max(LEAST, (long) recent(now));
    }

    /**
     * Records finished work, but at most a window, because one huge piece says little about the
     * sustained rate.
     */
    public void finished(long cost, long now) {
        finished = recent(now) + Math.min(cost, size(now));
        finishedAt = now;
    }

    /**
     * Records that work of the given cost has finished after {@code took} ns. If that is longer
     * than the horizon, the cost is scaled down to what one horizon would have finished: work that
     * took two horizons counts half. Otherwise a slow batch, whose parts all finish at the same
     * moment, would keep the window as large as that batch, and the window could never shrink.
     */
    public void finished(long cost, long took, long now) {
        finished(took <= horizon ? cost : (long) (cost * ((double) horizon / took)), now);
    }

    private double recent(long now) {
        return finished * Math.max(0, 1 - (double) (now - finishedAt) / horizon);
    }
}
