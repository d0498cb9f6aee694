package io.raftd.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Keeps a fixed number of requests in flight. Only successful requests count, and the number of
 * failed ones is reported.
 */
final class ClosedLoop implements AutoCloseable {
    /** What a load achieved, and what an operation cost all nodes together. */
    record Rate(
            double perSecond,
            double medianMs,
            double p999Ms,
            double cpuMicros,
            double writtenBytes) {}

    /** What all nodes have used since their start. */
    record Usage(Duration cpuTime, long writtenBytes) {}

    private final Workload workload;
    private final List<Client> clients;
    private final byte[] value;
    private final Histogram micros = new ConcurrentHistogram(3);
    private final Histogram failed = new ConcurrentHistogram(1);

    ClosedLoop(Workload workload, List<Client> clients) {
        this.workload = workload;
        this.clients = clients;
        value = new byte[workload.valueBytes()];
        ThreadLocalRandom.current().nextBytes(value);
    }

    /** Uses all clients as the load does, because that of JRaft queues at most 512 KiB. */
    void createKeys() {
        for (int from = 0; from < workload.keys(); from += workload.inFlight()) {
            IntStream.range(from, Math.min(workload.keys(), from + workload.inFlight()))
                    .mapToObj(key ->
                            clients.get(key % clients.size()).create(workload.key(key), value))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    Rate run(Duration ramp, Duration measured, Callable<Usage> usage) throws Exception {
        long from = System.nanoTime() + ramp.toNanos();
        long until = from + measured.toNanos();
        List<CompletableFuture<Void>> lanes = new ArrayList<>();
        for (int i = 0; i < workload.inFlight(); i++) {
            lanes.add(new CompletableFuture<>());
            next(clients.get(i % clients.size()), from, until, lanes.get(i));
        }
        TimeUnit.NANOSECONDS.sleep(from - System.nanoTime());
        Usage before = usage.call();
        TimeUnit.NANOSECONDS.sleep(until - System.nanoTime());
        Usage after = usage.call();
        CompletableFuture.allOf(lanes.toArray(CompletableFuture[]::new)).get(1, TimeUnit.MINUTES);
        if (failed.getTotalCount() > 0) {
            System.err.println(
                    workload.title() + ": " + failed.getTotalCount() + " requests failed");
        }
        double done = Math.max(1, micros.getTotalCount());
        return new Rate(
                micros.getTotalCount() * 1e9 / measured.toNanos(),
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99.9) / 1e3,
                after.cpuTime.minus(before.cpuTime).toNanos() / 1e3 / done,
                (after.writtenBytes - before.writtenBytes) / done);
    }

    private void next(Client client, long from, long until, CompletableFuture<Void> lane) {
        long start = System.nanoTime();
        if (start - until >= 0) {
            lane.complete(null);
            return;
        }
        String key = workload.key(ThreadLocalRandom.current().nextInt(workload.keys()));
        CompletableFuture<?> request = switch (workload.kind()) {
            case PUT -> client.put(key, value);
            case GET -> client.get(key);
            case STALE_GET -> client.staleGet(key);
        };
        request.whenComplete((result, failure) -> {
            long end = System.nanoTime();
            if (end - from >= 0 && end - until < 0) {
                (failure == null ? micros : failed).recordValue((end - start) / 1000);
            }
            if (failure == null) {
                next(client, from, until, lane);
            } else {
                // A request can fail at once, so the next one must not deepen this stack.
                CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS)
                        .execute(() -> next(client, from, until, lane));
            }
        });
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
    }
}
