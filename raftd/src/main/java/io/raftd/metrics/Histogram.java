package io.raftd.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.HdrHistogram.AtomicHistogram;
import org.jspecify.annotations.Nullable;

/**
 * A histogram of the durations in the current and the previous time window, in ns. Its percentiles
 * are up to 1% too high. Durations above an hour count as an hour.
 */
public final class Histogram {
    private static final long LONGEST = TimeUnit.HOURS.toNanos(1);
    private static final int DIGITS = 2;

    private final long windowNs;
    private final AtomicReferenceArray<@Nullable Window> windows = new AtomicReferenceArray<>(2);

    /** The sum of both windows. It takes 36 KiB, so every summary reuses it. */
    private final org.HdrHistogram.Histogram all = new org.HdrHistogram.Histogram(LONGEST, DIGITS);

    /** The values of one time window. Window n starts at {@code n * windowNs}. */
    private record Window(long number, AtomicHistogram values) {}

    /** The count and two percentiles of the values. All are 0 if the histogram is empty. */
    public record Summary(long count, long p50, long p99) {}

    public Histogram(long windowNs) {
        this.windowNs = windowNs;
    }

    /** Records a non-negative duration. All calls must come from the same thread. */
    public void record(long now, long ns) {
        long number = Math.floorDiv(now, windowNs);
        int slot = (int) (number & 1);
        Window window = windows.get(slot);
        if (window == null || window.number != number) {
            window = new Window(number, new AtomicHistogram(LONGEST, DIGITS));
            windows.set(slot, window);
        }
        window.values.recordValue(Math.min(ns, LONGEST));
    }

    /** Summarizes the window that contains {@code now} and the window before it. */
    public synchronized Summary summary(long now) {
        all.reset();
        for (int slot = 0; slot < 2; slot++) {
            Window window = windows.get(slot);
            if (window != null && window.number >= Math.floorDiv(now, windowNs) - 1) {
                all.add(window.values);
            }
        }
        return new Summary(
                all.getTotalCount(), all.getValueAtPercentile(50), all.getValueAtPercentile(99));
    }
}
