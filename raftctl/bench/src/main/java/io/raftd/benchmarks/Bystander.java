package io.raftd.benchmarks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/** A client that writes 20 small values a second, one at a time, and notes its longest wait. */
final class Bystander implements AutoCloseable {
    private static final long INTERVAL_MS = 50;

    private final EtcdClient client;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong longestNanos = new AtomicLong();
    private final Future<?> writes;

    /** Connects to a node, and begins to write. */
    Bystander(int port) throws IOException {
        client = new EtcdClient(port, null);
        Cluster.await(this::put);
        writes = timer.scheduleAtFixedRate(this::write, 0, INTERVAL_MS, MILLISECONDS);
    }

    /** A write that fails is repeated, and the wait lasts until it succeeds. */
    private void write() {
        long start = System.nanoTime();
        if (!put()) {
            Cluster.await(this::put);
        }
        longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    }

    private boolean put() {
        return client.put("key", new byte[1])
                .handle((answer, failure) -> failure == null)
                .join();
    }

    /** Waits for the pending write, and returns the longest wait in seconds. */
    double end() throws Exception {
        if (writes.isDone()) {
            // Only a write that never succeeds ends them, and this throws its cause.
            writes.get();
        }
        timer.shutdown();
        if (!timer.awaitTermination(1, MINUTES)) {
            throw new IOException("a write still waits a minute after the job");
        }
        return longestNanos.get() / 1e9;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
