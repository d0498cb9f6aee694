package io.raftd;

import io.raftd.logging.DaemonThreads;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Collects the garbage of an idle node early. The JVM would wait until the young generation is
 * full, and all of that would then stay resident. Only a nearly empty heap is collected, so the
 * pause is short. If it is not, the machine is too busy, and memory matters less than heartbeats.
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

    /** After a longer pause, there are no more collections. */
    static final long LONGEST_MS = 150;

    private static final long PERIOD_SECONDS = 5;

    private final LongSupplier heapInUse;
    private final LongSupplier collect;
    private long previous;
    private long live;
    private boolean tooSlow;

    /** {@code collect} returns how long it has paused the node, in ms. */
    IdleCollector(LongSupplier heapInUse, LongSupplier collect) {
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
                        new IdleCollector(
                                () -> jvm.totalMemory() - jvm.freeMemory(),
                                IdleCollector::collectNow),
                        PERIOD_SECONDS,
                        PERIOD_SECONDS,
                        TimeUnit.SECONDS);
    }

    private static long collectNow() {
        long before = pausedMs();
        Runtime.getRuntime().gc();
        return pausedMs() - before;
    }

    /** A clock would also count the work that G1 does while the node runs on. */
    private static long pausedMs() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    @Override
    public void run() {
        long used = heapInUse.getAsLong();
        boolean idle = used >= previous && used - previous <= IDLE_BYTES;
        live = Math.min(live, used);
        previous = used;
        if (idle && !tooSlow && used <= SMALL_HEAP_BYTES && used - live >= GARBAGE_BYTES) {
            tooSlow = collect.getAsLong() > LONGEST_MS;
            live = heapInUse.getAsLong();
            previous = live;
        }
    }
}
