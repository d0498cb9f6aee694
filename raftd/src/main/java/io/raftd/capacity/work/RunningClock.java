package io.raftd.capacity.work;

/**
 * A clock that leaves out the pauses of the event loop, such as a long garbage collection or a
 * stopped process. The node uses it to decide whether a client is too slow, so that a client is not
 * blamed for time in which the node itself did not run. Deadlines that a client has set use the
 * real time.
 *
 * <p>All arguments are readings of the monotonic clock, in ns. Call {@link #advance} at least twice
 * a second.
 */
public final class RunningClock {
    /**
     * The longest time between two calls of {@link #advance} that counts as running. Whatever
     * exceeds it counts as a pause.
     */
    private static final long LONGEST_STEP_NS = 1_000_000_000;

    private long advancedAt;
    private long paused;

    public RunningClock(long now) {
        advancedAt = now;
    }

    /** Records that the loop is running, and returns this clock's time. */
    public long advance(long now) {
        paused += Math.max(0, now - advancedAt - LONGEST_STEP_NS);
        advancedAt = now;
        return at(now);
    }

    /**
     * Converts a reading of the monotonic clock to this clock's time. It assumes that the loop has
     * not paused since the last call of {@link #advance}.
     */
    public long at(long now) {
        return now - paused;
    }
}
