package io.raftd.disk;

import io.raftd.metrics.Histogram;
import io.raftd.text.Advice;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Detects a slow disk and suggests a longer election timeout. If fsyncs take too long, leaders lose
 * leadership before their writes finish.
 *
 * @param fsyncs the durations of recent fsyncs, in ns
 */
public record SlowDiskDetector(Histogram fsyncs, Duration electionTimeout) {
    /** The suggested election timeout, as a multiple of the median fsync time. */
    private static final int FACTOR = 10;

    /** A disk is too slow if this many fsyncs of median duration add up to an election timeout. */
    private static final int TOLERATED = 4;

    /**
     * Returns a warning for the operator, or null if the disk is fast enough. {@code now} is in ns.
     */
    @Nullable
    public String hint(long now) {
        Duration median = Duration.ofNanos(fsyncs.summary(now).p50());
        if (median.multipliedBy(TOLERATED).compareTo(electionTimeout) < 0) {
            return null;
        }
        long seconds = median.multipliedBy(FACTOR).toSeconds() + 1;
        return Advice.join(
                "the disk is too slow for --election-timeout " + electionTimeout.toMillis()
                        + "ms: an fsync takes " + median.toMillis()
                        + " ms, so leaders time out before writes finish",
                "use a faster disk, or start all nodes with --election-timeout " + seconds + "s");
    }
}
