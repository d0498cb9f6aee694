package io.raftd.client.api;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * An instant on both clocks of this machine. The monotonic clock stands still while the machine is
 * suspended, and the wall clock can be set back, so neither is enough alone.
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
