package io.raftd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.metrics.Histogram;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the warning about a disk that is too slow for the election timeout. */
class SlowDiskDetectorTest {
    private static final long WINDOW = TimeUnit.SECONDS.toNanos(10);

    private final Histogram fsyncs = new Histogram(WINDOW);
    private final SlowDiskDetector disk = new SlowDiskDetector(fsyncs, Duration.ofSeconds(1));

    private void fsyncs(int count, long ms) {
        for (int i = 0; i < count; i++) {
            fsyncs.record(0, TimeUnit.MILLISECONDS.toNanos(ms));
        }
    }

    @Test
    void suggestsLongerElectionTimeoutForSlowDisk() {
        fsyncs(10, 700);
        assertThat(disk.hint(0))
                .startsWith("the disk is too slow for --election-timeout 1000ms")
                .endsWith("start all nodes with --election-timeout 8s");
    }

    @Test
    void toleratesAFewSlowFsyncs() {
        assertThat(disk.hint(0)).isNull();
        fsyncs(10, 5);
        fsyncs(3, 900);
        assertThat(disk.hint(0)).isNull();
    }

    @Test
    void ignoresOldFsyncs() {
        fsyncs(10, 700);
        assertThat(disk.hint(3 * WINDOW)).isNull();
    }
}
