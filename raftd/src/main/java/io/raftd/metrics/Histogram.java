package io.raftd.metrics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A histogram of recent non-negative values, such as durations. It covers the current and the
 * previous time window. Values below 64 are exact, and larger values have a relative error of at
 * most 1/32.
 */
public final class Histogram {
    /** The range between two consecutive powers of two is split into 2^BITS buckets. */
    private static final int BITS = 5;

    private static final int BUCKETS = indexOf(Long.MAX_VALUE) + 1;

    private final long windowNs;
    private final AtomicReferenceArray<@Nullable Window> windows = new AtomicReferenceArray<>(2);

    /** The values of one time window. Window n starts at {@code n * windowNs}. */
    private static final class Window {
        private final long number;
        private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);
        private volatile long max;

        Window(long number) {
            this.number = number;
        }
    }

    /**
     * The count, percentiles and maximum of the recorded values. All are 0 if the histogram is
     * empty. Percentiles are accurate to the width of a bucket.
     */
    public record Summary(long count, long p50, long p90, long p99, long p999, long max) {}

    /** Creates a histogram with windows of the given length. */
    public Histogram(long windowNs) {
        if (windowNs <= 0) {
            throw new IllegalArgumentException(
                    "the window must be positive, but is " + windowNs + " ns");
        }
        this.windowNs = windowNs;
    }

    /** Records a non-negative value. All calls must come from the same thread. */
    public void record(long now, long value) {
        if (value < 0) {
            throw new IllegalArgumentException("cannot record the negative value " + value);
        }
        Window window = window(Math.floorDiv(now, windowNs));
        int i = indexOf(value);
        window.counts.setRelease(i, window.counts.getPlain(i) + 1);
        if (value > window.max) {
            window.max = value;
        }
    }

    private Window window(long number) {
        int slot = (int) (number & 1);
        Window window = windows.get(slot);
        if (window == null || window.number != number) {
            window = new Window(number);
            windows.set(slot, window);
        }
        return window;
    }

    /** Summarizes the window that contains {@code now} and the window before it. */
    public Summary summary(long now) {
        long number = Math.floorDiv(now, windowNs);
        long[] counts = new long[BUCKETS];
        long count = 0;
        long max = 0;
        for (int slot = 0; slot < 2; slot++) {
            Window window = windows.get(slot);
            if (window == null || window.number < number - 1) {
                continue;
            }
            max = Math.max(max, window.max);
            for (int i = indexOf(max); i >= 0; i--) {
                long n = window.counts.getAcquire(i);
                counts[i] += n;
                count += n;
            }
        }
        return new Summary(
                count,
                percentile(counts, count, 500, max),
                percentile(counts, count, 900, max),
                percentile(counts, count, 990, max),
                percentile(counts, count, 999, max),
                max);
    }

    private static long percentile(long[] counts, long count, int perMille, long max) {
        long rank = (count * perMille + 999) / 1000;
        long seen = 0;
        for (int i = 0; i < counts.length; i++) {
            seen += counts[i];
            if (seen >= rank) {
                return Math.min(greatestOf(i), max);
            }
        }
        return max;
    }

    private static int indexOf(long value) {
        int shift = Math.max(0, Long.SIZE - 1 - BITS - Long.numberOfLeadingZeros(value));
        return (shift << BITS) + (int) (value >>> shift);
    }

    private static long greatestOf(int index) {
        int shift = Math.max(0, (index >> BITS) - 1);
        return ((index - ((long) shift << BITS) + 1) << shift) - 1;
    }
}
