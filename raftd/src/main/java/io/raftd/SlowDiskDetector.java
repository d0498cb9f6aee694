package io.raftd;

import io.raftd.metrics.Histogram;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Notices that fsyncs take so long that a leader is lost before its writes are done, and proposes
 * an election timeout that fits the disk.
 *
 * @param fsyncs how long they took, in ns
 */
record SlowDiskDetector(Histogram fsyncs, Duration electionTimeout) {
    /** An election timeout should be so many times as long as an fsync. */
    private static final int FACTOR = 10;

    /** A disk is called slow when an election timeout has room for fewer fsyncs. */
    private static final int TOLERATED = 4;

    /** What to tell the operator; null while the disk is fast enough. {@code now} is in ns. */
    @Nullable
    String hint(long now) {
        Duration usual = Duration.ofNanos(fsyncs.summary(now).p50());
        if (usual.multipliedBy(TOLERATED).compareTo(electionTimeout) < 0) {
            return null;
        }
        long seconds = usual.multipliedBy(FACTOR).toSeconds() + 1;
        return "the disk is too slow for --election-timeout " + electionTimeout.toMillis()
                + "ms: an fsync takes " + usual.toMillis() + " ms, so leaders are lost before"
                + " writes are done; use a faster disk, or start all nodes with --election-timeout "
                + seconds + "s";
    }
}
