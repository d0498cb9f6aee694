package io.raftd.client.api;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * An instant, as read from both the monotonic clock and the wall clock of this machine. Neither
 * clock alone measures elapsed time safely. The monotonic clock stands still while the machine is
 * suspended, and the wall clock can be set back.
 *
 * @param nanoTime the value of {@link System#nanoTime}
 * @param wallMillis the value of {@link System#currentTimeMillis}
 */
public record ClockReading(long nanoTime, long wallMillis) {
    /** Reads both clocks. */
    public static ClockReading now() {
        return new ClockReading(System.nanoTime(), System.currentTimeMillis());
    }

    /** Returns the time since this instant, by the clock that has advanced more. */
    public Duration elapsed() {
        return Duration.ofNanos(Math.max(
                System.nanoTime() - nanoTime,
                TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - wallMillis)));
    }
}
