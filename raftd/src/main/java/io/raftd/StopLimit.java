package io.raftd;

/**
 * Decides how long a stopping node waits for its disk. The process must exit within five seconds of
 * a signal. If it is rewriting lost files, its memory may have the only copy of the data. It then
 * goes on while it gets further, but exits within 50 seconds of its last progress, and within ten
 * minutes of the signal.
 */
final class StopLimit {
    /** The time between two calls of {@link #waitsOn}. The rest of five seconds is for the exit. */
    static final long STEP_MS = 4500;

    private static final long STALL_MS = 45_000;
    private static final long LONGEST_MS = 595_000;

    private long bytes;
    private long progressAtMs;

    /** {@code bytes} is a count that grows while a repair gets further. */
    StopLimit(long bytes) {
        this.bytes = bytes;
    }

    /** Returns whether to wait for another step, given the time since the signal. */
    boolean waitsOn(long elapsedMs, boolean repairing, long bytesNow) {
        if (bytesNow != bytes) {
            bytes = bytesNow;
            progressAtMs = elapsedMs;
        }
        return repairing && elapsedMs - progressAtMs < STALL_MS && elapsedMs < LONGEST_MS;
    }
}
