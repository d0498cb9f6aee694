package io.raftctl.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Tests the request counts in a benchmark's interim reports. */
class IntervalReportTest {
    private static final LoadPlan PLAN = new LoadPlan(
            "put",
            null,
            0,
            false,
            1,
            1,
            32,
            10,
            KeyDistribution.UNIFORM,
            null,
            Duration.ZERO,
            Duration.ofSeconds(2),
            0);

    private static LoadResult measured(long seconds, long ops, long opsInTime) {
        return new LoadResult(
                TimeUnit.SECONDS.toNanos(seconds), ops, opsInTime, 0, 0, 0, null, new Histogram(3));
    }

    @Test
    void excludesAnswersAfterTheEndOfTheLoad() {
        LoadResult before = measured(1, 30, 30);
        LoadResult end = measured(2, 45, 40);
        assertThat(IntervalReport.between(PLAN, 0, before, end).ops()).isEqualTo(10);
        assertThat(IntervalReport.between(PLAN, 0, null, end).ops()).isEqualTo(40);
    }
}
