package io.raftd.benchmarks;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A load like that of a Kubernetes cluster, at a fixed rate. Each node has one client, which
 * watches all keys. A second has 100 transactions, 100 reads, 10 renewals, a grant and a list of
 * 200 keys.
 */
final class SteadyLoad implements AutoCloseable {
    private static final int PREFIXES = 10;
    private static final int KEYS = 2000;
    private static final int STEPS_A_SECOND = 100;
    private static final int LEASE_SECONDS = 3600;

    private final List<EtcdClient> clients = new ArrayList<>();
    private final List<LongConsumer> renewals = new ArrayList<>();
    private final byte[] value = new byte[2000];
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final AtomicLong renewed = new AtomicLong();
    private final AtomicLong events = new AtomicLong();
    private long step;

    SteadyLoad(EtcdApi subject, Cluster cluster) throws IOException {
        ThreadLocalRandom.current().nextBytes(value);
        for (int node = 0; node < Subject.NODES; node++) {
            clients.add(subject.connect(cluster.port(node)));
        }
        for (int from = 0; from < KEYS; from += 100) {
            List<CompletableFuture<?>> puts = new ArrayList<>();
            for (int number = from; number < from + 100; number++) {
                puts.add(clients.get(0).put(key(number), value));
            }
            puts.forEach(CompletableFuture::join);
        }
        for (EtcdClient client : clients) {
            renewals.add(client.keepAlive(new Counter(renewed)));
            for (int number = 0; number < PREFIXES; number++) {
                client.watch(prefix(number), new Counter(events));
            }
        }
    }

    private static String prefix(long number) {
        return "/registry/kind-" + number % PREFIXES + "/";
    }

    private static String key(int number) {
        return prefix(number) + "object-" + number;
    }

    /** Runs the load at a multiple of its rate, and returns the median time of a transaction. */
    double medianMs(Duration time, int speed) throws InterruptedException {
        Histogram micros = new ConcurrentHistogram(3);
        renewed.set(0);
        events.set(0);
        long start = System.nanoTime();
        long interval = TimeUnit.SECONDS.toNanos(1) / STEPS_A_SECOND / speed;
        for (long due = 0; due < time.toNanos(); due += interval) {
            TimeUnit.NANOSECONDS.sleep(start + due - System.nanoTime());
            step(micros);
        }
        if (failure.get() != null
                || renewed.get() == 0
                || events.get() <= PREFIXES * Subject.NODES) {
            throw new IllegalStateException("the steady load was not served", failure.get());
        }
        return micros.getValueAtPercentile(50) / 1e3;
    }

    private void step(Histogram micros) {
        int node = (int) (step % Subject.NODES);
        EtcdClient client = clients.get(node);
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long start = System.nanoTime();
        expect(client.update(key(random.nextInt(KEYS)), value)
                .thenRun(() -> micros.recordValue((System.nanoTime() - start) / 1000)));
        expect(client.get(key(random.nextInt(KEYS))));
        long second = step / STEPS_A_SECOND;
        if (step % STEPS_A_SECOND == 0) {
            expect(client.grant(second + 1, LEASE_SECONDS));
            expect(client.list(prefix(second)));
        } else if (step % 10 == 5) {
            renewals.get(node).accept(Math.max(1, second - random.nextInt(10)));
        }
        step++;
    }

    private void expect(CompletableFuture<?> request) {
        request.whenComplete((result, cause) -> failure.compareAndSet(null, cause));
    }

    private final class Counter implements StreamObserver<ByteString> {
        private final AtomicLong messages;

        Counter(AtomicLong messages) {
            this.messages = messages;
        }

        @Override
        public void onNext(ByteString message) {
            messages.incrementAndGet();
        }

        @Override
        public void onError(Throwable cause) {
            failure.compareAndSet(null, cause);
        }

        @Override
        public void onCompleted() {
            onError(new IOException("the node has ended a stream"));
        }
    }

    /** Revokes the leases, whose expiry would keep the cluster from being idle. */
    void end() {
        for (long second = 0; second * STEPS_A_SECOND < step; second++) {
            clients.get(0).revoke(second + 1).join();
        }
    }

    @Override
    public void close() {
        clients.forEach(EtcdClient::close);
    }
}
