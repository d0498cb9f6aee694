package io.raftd.metrics;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Measures events per second, averaged over the last {@value #SECONDS} full seconds. */
public final class Rate {
    private static final int SECONDS = 10;
    private static final long SECOND_NS = 1_000_000_000;

    /** The extra slot holds the current, incomplete second. */
    private static final int SLOTS = SECONDS + 1;

    private final long begin;
    private final AtomicReferenceArray<@Nullable Second> seconds =
            new AtomicReferenceArray<>(SLOTS);

    /** The event count of one second. Seconds are numbered from the start of the measurement. */
    private record Second(long number, AtomicLong events) {}

    /** Starts measuring at {@code now}, in ns. */
    public Rate(long now) {
        begin = now;
    }

    /**
     * Adds {@code events} to the current second's count. All calls must come from the same thread.
     * {@code now} must not be earlier than the time passed to the constructor.
     */
    public void mark(long now, int events) {
        long number = (now - begin) / SECOND_NS;
        int slot = (int) (number % SLOTS);
        Second second = seconds.get(slot);
        if (second == null || second.number != number) {
            second = new Second(number, new AtomicLong());
            seconds.set(slot, second);
        }
        second.events.setRelease(second.events.getPlain() + events);
    }

    /** Returns the events per second, or 0 during the first second. */
    public double perSecond(long now) {
        long number = (now - begin) / SECOND_NS;
        long oldest = Math.max(0, number - SECONDS);
        long events = 0;
        for (long n = oldest; n < number; n++) {
            Second second = seconds.get((int) (n % SLOTS));
            if (second != null && second.number == n) {
                events += second.events.getAcquire();
            }
        }
        return events / (double) Math.max(1, number - oldest);
    }
}
