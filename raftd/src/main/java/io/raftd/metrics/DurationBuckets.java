package io.raftd.metrics;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts durations in a few fixed buckets, for export to a monitoring system. The counts cover the
 * whole life of the process, whereas a {@link Histogram} covers only recent values. The counts only
 * grow, so a monitoring system can add them up across nodes.
 */
public final class DurationBuckets {
    /** The inclusive upper bounds, in seconds. Alert rules depend on these values. */
    private static final double[] BOUNDS = {
        0.0005,
        0.001,
        0.0025,
        0.005,
        0.01,
        0.025,
        0.05,
        0.1,
        0.25,
        0.5,
        1,
        5,
        Double.POSITIVE_INFINITY
    };

    private final AtomicLongArray counts = new AtomicLongArray(BOUNDS.length);

    /**
     * The sum of the durations, stored as the bits of a double. With many concurrent requests, an
     * integer sum of nanoseconds would overflow a long.
     */
    private final AtomicLong sum = new AtomicLong();

    /** Records a duration. Only one thread may record. */
    public void record(long ns) {
        double seconds = ns / 1e9;
        int bucket = 0;
        while (seconds > BOUNDS[bucket]) {
            bucket++;
        }
        counts.lazySet(bucket, counts.get(bucket) + 1);
        sum.lazySet(Double.doubleToRawLongBits(sumSeconds() + seconds));
    }

    /** Returns the upper bound of each bucket, in seconds. */
    public static double[] bounds() {
        return BOUNDS.clone();
    }

    /** Returns the count of each bucket. The counts are not cumulative. */
    public long[] counts() {
        long[] copy = new long[BOUNDS.length];
        Arrays.setAll(copy, counts::get);
        return copy;
    }

    public double sumSeconds() {
        return Double.longBitsToDouble(sum.get());
    }

    public boolean isEmpty() {
        return sum.get() == 0 && counts.get(0) == 0;
    }
}
