package io.raftd.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.raftd.metrics.Histogram.Summary;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the percentiles, time windows and concurrent reads of {@link Histogram}. */
class HistogramTest {
    private static final long WINDOW = 1_000;

    private final Histogram histogram = new Histogram(WINDOW);

    @Test
    void emptySummaryIsAllZero() {
        assertThat(histogram.summary(0)).isEqualTo(new Summary(0, 0, 0));
    }

    @Test
    void veryLongDurationCountsAsAnHour() {
        histogram.record(0, Long.MAX_VALUE);
        assertWithinABucket(histogram.summary(0).p50(), TimeUnit.HOURS.toNanos(1));
    }

    @Test
    void smallValuesAreExact() {
        for (int i = 1; i <= 1000; i++) {
            histogram.record(0, i <= 500 ? 10 : i <= 900 ? 20 : i <= 990 ? 30 : i <= 999 ? 40 : 50);
        }
        assertThat(histogram.summary(0)).isEqualTo(new Summary(1000, 10, 30));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void percentilesAreAccurateToOneBucket(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long[] values = random.longs(10_000).map(v -> v >>> (24 + (v & 0x1f))).toArray();
        for (long value : values) {
            histogram.record(0, value);
        }
        Arrays.sort(values);
        Summary summary = histogram.summary(0);
        assertWithinABucket(summary.p50(), values[4_999]);
        assertWithinABucket(summary.p99(), values[9_899]);
    }

    private static void assertWithinABucket(long actual, long truth) {
        assertThat(actual).isBetween(truth, truth + truth / 100);
    }

    @Test
    void dropsValuesOlderThanPreviousWindow() {
        histogram.record(-1, 7);
        histogram.record(0, 5);
        assertThat(histogram.summary(WINDOW - 1).count()).isEqualTo(2);
        assertThat(histogram.summary(WINDOW)).isEqualTo(new Summary(1, 5, 5));
        histogram.record(WINDOW, 1);
        assertThat(histogram.summary(2 * WINDOW - 1).p99()).isEqualTo(5);
        assertThat(histogram.summary(2 * WINDOW).p99()).isEqualTo(1);
        assertThat(histogram.summary(3 * WINDOW).count()).isZero();
        histogram.record(10 * WINDOW, 3);
        assertThat(histogram.summary(10 * WINDOW)).isEqualTo(new Summary(1, 3, 3));
    }

    @Test
    void readerThreadEventuallySeesAllValues() throws InterruptedException {
        Thread writer = new Thread(() -> {
            for (int i = 0; i < 100_000; i++) {
                histogram.record(0, i % 100);
            }
        });
        writer.start();
        long last = 0;
        while (writer.isAlive()) {
            long count = histogram.summary(0).count();
            assertThat(count).isGreaterThanOrEqualTo(last);
            last = count;
        }
        writer.join();
        assertThat(histogram.summary(0).count()).isEqualTo(100_000);
    }

    /** An idle node asks several times a second, so this would be most of its garbage. */
    @Test
    void summaryAllocatesNoBuckets() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        histogram.record(0, 5);
        histogram.summary(0);
        long before = threads.getCurrentThreadAllocatedBytes();
        Summary summary = histogram.summary(0);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(summary).isEqualTo(new Summary(1, 5, 5));
        assertThat(allocated).isLessThan(4096);
    }

    @Test
    void negativeDurationIsRefused() {
        assertThatThrownBy(() -> histogram.record(0, -1))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }
}
