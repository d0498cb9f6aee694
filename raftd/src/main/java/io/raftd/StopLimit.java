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
     * How long the stopping node waits for its disk before each call of {@link #waitsOn}. It is
     * half a second less than the five seconds within which the process must normally exit, to
     * leave time for the exit itself.
     */
    static final long STEP_MS = 4500;

    private static final long STALL_MS = 45_000;
    private static final long LONGEST_MS = 595_000;

    private long bytes;
    private long progressAtMs;

    /**
     * Creates the limit for a wait that begins now. {@code bytes} is the current value of a counter
     * of bytes that grows whenever a repair makes progress.
     */
    StopLimit(long bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns whether the node should wait for another {@link #STEP_MS}. It should if a repair is
     * running, the repair has made progress within the last {@link #STALL_MS}, and less than
     * {@link #LONGEST_MS} have passed since the signal.
     *
     * @param elapsedMs the time since the signal
     * @param bytesNow the current value of the counter whose first value the constructor got. If it
     *     has changed since the last call, the repair has made progress.
     */
    boolean waitsOn(long elapsedMs, boolean repairing, long bytesNow) {
        if (bytesNow != bytes) {
            bytes = bytesNow;
            progressAtMs = elapsedMs;
        }
        return repairing && elapsedMs - progressAtMs < STALL_MS && elapsedMs < LONGEST_MS;
    }
}
