package io.raftd.transport;

/**
 * Limits a repeated event, such as a log line, to once per interval, and counts the suppressed
 * events. Use only on the event loop.
 */
final class Throttle {
    private final long intervalNanos;
    private long next;
    private boolean started;
    private int held;

    Throttle(long intervalNanos) {
        this.intervalNanos = intervalNanos;
    }

    /**
     * Returns -1 if the caller must suppress this event. Otherwise returns how many events were
     * suppressed since an event was last allowed.
     */
    int pass(long nowNanos) {
        if (started && nowNanos - next < 0) {
            held++;
            return -1;
        }
        started = true;
        next = nowNanos + intervalNanos;
        int before = held;
        held = 0;
        return before;
    }
}
