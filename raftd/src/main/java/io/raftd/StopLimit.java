package io.raftd;

/**
 * Decides how long a node that was told to stop waits for its work on the disk to end. Normally the
 * process must exit within five seconds of the signal.
 *
 * <p>A node whose files were deleted or damaged while it ran rewrites them from its memory. It may
 * wait longer for that <i>repair</i>, because its memory may have the only copy of the data. It
 * keeps waiting while the repair makes progress, but exits within 50 seconds of the last progress,
 * and within ten minutes of the signal.
 */
final class StopLimit {
    /**
     * How long the caller waits before each call of {@link #waitsOn}. It is half a second short of
     * the five seconds, to leave time for the exit itself.
     */
    static final long STEP_MS = 4500;

    private static final long STALL_MS = 45_000;
    private static final long LONGEST_MS = 595_000;

    private long bytes;
    private long progressAtMs;

    /**
     * Starts the wait. {@code bytes} is the current value of a counter that grows whenever the
     * repair makes progress.
     */
    StopLimit(long bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns whether to wait for another {@link #STEP_MS}. That is so while a repair is in
     * progress, has not stalled, and has not reached the overall limit.
     *
     * @param elapsedMs the time since the signal
     * @param bytesNow the current value of the counter of progress
     */
    boolean waitsOn(long elapsedMs, boolean repairing, long bytesNow) {
        if (bytesNow != bytes) {
            bytes = bytesNow;
            progressAtMs = elapsedMs;
        }
        return repairing && elapsedMs - progressAtMs < STALL_MS && elapsedMs < LONGEST_MS;
    }
}
