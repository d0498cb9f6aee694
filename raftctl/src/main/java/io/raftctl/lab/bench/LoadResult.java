package io.raftctl.lab.bench;

import io.raftd.protocol.ErrorCode;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The counts and latencies measured during a benchmark load.
 *
 * @param durationNs the length of the measured period
 * @param ops the successful requests, including those answered after the period
 * @param opsInTime the successful requests answered within the period
 * @param errors the requests that definitely failed
 * @param unknown the writes with an unknown outcome
 * @param unsent the requests that were due but never sent because too many were in flight. Always 0
 *     unless the load has a fixed request rate.
 * @param cause the error code of the first unsuccessful request, or null
 * @param latencyUs the latencies of the successful requests in microseconds. With a fixed request
 *     rate, latency is measured from the time when the request was due. Without a fixed rate, it is
 *     measured from the time when the request was sent.
 */
record LoadResult(
        long durationNs,
        long ops,
        long opsInTime,
        long errors,
        long unknown,
        long unsent,
        @Nullable ErrorCode cause,
        Histogram latencyUs) {
    double opsPerSecond() {
        return durationNs == 0 ? 0 : opsInTime * 1e9 / durationNs;
    }

    long percentile(double percent) {
        return latencyUs.getValueAtPercentile(percent);
    }
}
