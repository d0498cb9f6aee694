package io.raftctl.sizes;

import com.google.protobuf.ByteString;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.client.ClusterClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes a key five times a second, and measures how long the writes take. */
final class SteadyWriter implements AutoCloseable {
    static final String KEY = "pulse";

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final ClusterClient client;
    private long longestNanos;
    private @Nullable String failure;

    /** The slowest write of a period, and the message of the last one that failed. */
    record Report(Duration longestWait, @Nullable String failure) {}

    SteadyWriter(ProcessCluster cluster) {
        client = cluster.client(Duration.ofMinutes(5));
        thread.scheduleWithFixedDelay(this::write, 0, 200, TimeUnit.MILLISECONDS);
    }

    private void write() {
        long start = System.nanoTime();
        var outcome = client.put(ByteString.copyFromUtf8(KEY), ByteString.copyFromUtf8("beat"));
        longestNanos = Math.max(longestNanos, System.nanoTime() - start);
        failure = outcome.ok() ? failure : outcome.message();
    }

    /** Writes once more, and reports on the period since the last call. */
    Report report() {
        return CompletableFuture.supplyAsync(this::endPeriod, thread).join();
    }

    private Report endPeriod() {
        write();
        Report report = new Report(Duration.ofNanos(longestNanos), failure);
        longestNanos = 0;
        failure = null;
        return report;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        client.close();
    }
}
