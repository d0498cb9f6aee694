package io.raftd.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Keeps a fixed number of requests in flight, as {@code raftctl bench} does. Only successful
 * requests count, and the number of failed ones is reported.
 */
final class ClosedLoop {
    private final Workload workload;
    private final List<Peer.Client> clients;
    private final List<String> keys;
    private final byte[] value;
    private final Histogram micros = new ConcurrentHistogram(3);
    private final Histogram failed = new ConcurrentHistogram(1);

    ClosedLoop(Workload workload, List<Peer.Client> clients) {
        this.workload = workload;
        this.clients = clients;
        keys = IntStream.range(0, workload.keys)
                .mapToObj("key-%016d"::formatted)
                .toList();
        value = new byte[workload.valueBytes];
        ThreadLocalRandom.current().nextBytes(value);
    }

    void createKeys() {
        for (int from = 0; from < keys.size(); from += workload.inFlight) {
            keys.subList(from, Math.min(keys.size(), from + workload.inFlight)).stream()
                    .map(key -> clients.get(0).create(key, value))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    Subject.Rate run(Duration warmup, Duration measured) throws Exception {
        long from = System.nanoTime() + warmup.toNanos();
        long until = from + measured.toNanos();
        List<CompletableFuture<Void>> lanes = new ArrayList<>();
        for (int i = 0; i < workload.inFlight; i++) {
            lanes.add(new CompletableFuture<>());
            next(clients.get(i % clients.size()), from, until, lanes.get(i));
        }
        CompletableFuture.allOf(lanes.toArray(CompletableFuture[]::new))
                .get(warmup.plus(measured).toSeconds() + 60, TimeUnit.SECONDS);
        if (failed.getTotalCount() > 0) {
            System.err.println(workload + ": " + failed.getTotalCount() + " requests failed");
        }
        return new Subject.Rate(
                micros.getTotalCount() * 1e9 / measured.toNanos(),
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99.9) / 1e3);
    }

    private void next(Peer.Client client, long from, long until, CompletableFuture<Void> lane) {
        long start = System.nanoTime();
        if (start - until >= 0) {
            lane.complete(null);
            return;
        }
        String key = keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
        CompletableFuture<?> request = switch (workload.kind) {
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
}
