package io.raftctl.lab.bench;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of one benchmark load.
 *
 * @param op put, get or mixed
 * @param workload the name of the standard workload, or null
 * @param reads the percentage of requests that are reads
 * @param stale whether reads may return stale values
 * @param clients the number of connections
 * @param inflight the number of concurrent requests. If {@code rate} is set, this number is only an
 *     upper limit.
 * @param size the size of a value in bytes
 * @param keys the number of keys
 * @param distribution how keys are chosen
 * @param rate requests per second, or null to send a request whenever another completes
 * @param warmup how long the load runs before measuring starts
 * @param duration how long the load is measured
 * @param maxRequests the number of requests after which the load stops, or 0 for no limit
 */
record LoadPlan(
        String op,
        @Nullable String workload,
        int reads,
        boolean stale,
        int clients,
        int inflight,
        int size,
        int keys,
        KeyDistribution distribution,
        @Nullable Integer rate,
        Duration warmup,
        Duration duration,
        long maxRequests) {
    private static final int KEYS = 10_000;
    private static final int CLIENTS = 8;
    private static final int SIZE = 256;
    private static final Duration RAMP = Duration.ofSeconds(1);

    /**
     * Returns a plan that keeps {@code inflight} requests in flight (a closed loop). The other
     * settings are the defaults of the standard workloads.
     */
    static LoadPlan closed(String op, int inflight, boolean stale, Duration duration) {
        return new LoadPlan(
                op,
                null,
                op.equals("get") ? 100 : 0,
                stale,
                Math.min(CLIENTS, inflight),
                inflight,
                SIZE,
                KEYS,
                KeyDistribution.UNIFORM,
                null,
                RAMP,
                duration,
                0);
    }

    boolean writes() {
        return reads < 100;
    }

    LoadPlan named(String name) {
        return new LoadPlan(
                op,
                name,
                reads,
                stale,
                clients,
                inflight,
                size,
                keys,
                distribution,
                rate,
                warmup,
                duration,
                maxRequests);
    }

    /**
     * Returns a copy with the given request limit, connection count, value size and key count. The
     * copy has no warm-up.
     */
    LoadPlan of(long requests, int connections, int bytes, int keyCount) {
        return new LoadPlan(
                op,
                workload,
                reads,
                stale,
                connections,
                inflight,
                bytes,
                keyCount,
                distribution,
                rate,
                Duration.ZERO,
                duration,
                requests);
    }

    /** Returns a copy with this duration. */
    LoadPlan lasting(Duration time) {
        return new LoadPlan(
                op,
                workload,
                reads,
                stale,
                clients,
                inflight,
                size,
                keys,
                distribution,
                rate,
                warmup,
                time,
                maxRequests);
    }

    /** Returns a copy without warm-up. */
    LoadPlan withoutWarmup() {
        return of(maxRequests, clients, size, keys);
    }
}
