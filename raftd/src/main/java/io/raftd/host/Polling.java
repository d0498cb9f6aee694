package io.raftd.host;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Paces a bounded wait for a process that is not a child, and so gives no event. */
final class Polling {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final long start = System.nanoTime();
    private final Duration limit;

    Polling(Duration limit) {
        this.limit = limit;
    }

    /** Pauses before the next look. Returns false if the time is up. */
    boolean pause() {
        LockSupport.parkNanos(INTERVAL.toNanos());
        return Duration.ofNanos(System.nanoTime() - start).compareTo(limit) < 0;
    }
}
