package io.raftd;

import io.raftd.logging.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Collects the garbage of an idle node early. The JVM would wait until the young generation is
 * full, and all of that would then stay resident. Only a nearly empty heap is collected, so the
 * pause is about that of a young collection.
 */
final class IdleCollector implements Runnable {
    /** How much garbage is worth a collection. The start of a node has touched more memory. */
    static final long GARBAGE_BYTES = 8 << 20;

    /** The most that the heap may hold, garbage included. */
    static final long SMALL_HEAP_BYTES = 32 << 20;

    /** The most that an idle node allocates in one period. */
    static final long IDLE_BYTES = 4 << 20;

    /** A collection takes 40 ms of CPU time, and a busy machine can stretch that tenfold. */
    private static final Duration LEAST_ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private static final long PERIOD_SECONDS = 5;

    private final LongSupplier heapInUse;
    private final Runnable collect;
    private long previous;
    private long live;

    IdleCollector(LongSupplier heapInUse, Runnable collect) {
        this.heapInUse = heapInUse;
        this.collect = collect;
        previous = heapInUse.getAsLong();
    }

    /** Looks after this process, on its own thread, because a collection makes its caller wait. */
    static void start(Duration electionTimeout) {
        if (electionTimeout.compareTo(LEAST_ELECTION_TIMEOUT) < 0) {
            return;
        }
        Runtime jvm = Runtime.getRuntime();
        var _ = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raftd-idle-gc"))
                .scheduleWithFixedDelay(
                        new IdleCollector(() -> jvm.totalMemory() - jvm.freeMemory(), jvm::gc),
                        PERIOD_SECONDS,
                        PERIOD_SECONDS,
                        TimeUnit.SECONDS);
    }

    @Override
    public void run() {
        long used = heapInUse.getAsLong();
        boolean idle = used >= previous && used - previous <= IDLE_BYTES;
        live = Math.min(live, used);
        previous = used;
        if (idle && used <= SMALL_HEAP_BYTES && used - live >= GARBAGE_BYTES) {
            collect.run();
            live = heapInUse.getAsLong();
            previous = live;
        }
    }
}
