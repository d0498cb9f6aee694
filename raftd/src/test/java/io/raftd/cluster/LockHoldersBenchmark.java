package io.raftd.cluster;

import io.raftd.client.api.HeldLock;
import io.raftd.client.api.Keys;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.RaftdClient;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures the processor time that local nodes spend on idle lock holders and watches. Each holder
 * and each watch has its own connection. If URLs are given as arguments, the benchmark also fetches
 * them once a second. After a warm-up, the benchmark runs five rounds and prints one line per
 * round. The warm-up lasts as long as all rounds together.
 */
public final class LockHoldersBenchmark {
    private static final Duration TTL = Duration.ofSeconds(15);
    private static final int ROUNDS = 5;

    private LockHoldersBenchmark() {}

    public static void main(String[] args) throws Exception {
        if (args.length < 5) {
            System.err.println("arguments: ENDPOINTS PID,PID,... HOLDERS WATCHES SECONDS [URL...]");
            // This program runs in its own process. As in raftctl, 2 means a usage error.
            System.exit(2);
        }
        List<ProcessHandle> nodes = Stream.of(args[1].split(","))
                .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .toList();
        int holders = Integer.parseInt(args[2]);
        int watches = Integer.parseInt(args[3]);
        int seconds = Integer.parseInt(args[4]);
        List<URI> urls = Stream.of(args).skip(5).map(URI::create).toList();
        List<RaftdClient> clients = Stream.generate(() -> RaftdClient.connect(args[0]))
                .limit((long) holders + watches)
                .toList();
        try {
            List<HeldLock> locks = new ArrayList<>();
            for (int i = 0; i < holders; i++) {
                locks.add(clients.get(i).lock("benchmark-" + i, LockOptions.ttl(TTL)));
                // Independent holders spread their renewals over the whole interval.
                TimeUnit.NANOSECONDS.sleep(TTL.toNanos() / 3 / holders);
            }
            for (int i = 0; i < watches; i++) {
                clients.get(holders + i).watch(Keys.prefix("benchmark/" + i + "/"));
            }
            measure(nodes, ROUNDS * seconds, urls);
            for (int round = 0; round < ROUNDS; round++) {
                System.out.printf(
                        Locale.ROOT, "%.1f ms of CPU per second%n", measure(nodes, seconds, urls));
            }
            if (!locks.stream().allMatch(HeldLock::isHeld)) {
                throw new IllegalStateException("a lock was lost during the measurement");
            }
        } finally {
            clients.forEach(RaftdClient::close);
        }
    }

    private static double measure(List<ProcessHandle> nodes, int seconds, List<URI> urls)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        long before = cpuMs(nodes);
        for (int second = 1; second <= seconds; second++) {
            for (URI url : urls) {
                try (InputStream in = url.toURL().openStream()) {
                    in.readAllBytes();
                }
            }
            TimeUnit.NANOSECONDS.sleep(
                    start + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
        }
        return (cpuMs(nodes) - before) * 1e9 / (System.nanoTime() - start);
    }

    private static long cpuMs(List<ProcessHandle> nodes) {
        return nodes.stream()
                .mapToLong(node -> node.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }
}
