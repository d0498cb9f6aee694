package io.raftctl.lab.bench;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An interim result of a running benchmark: the number of requests in one time interval. The option
 * {@code --interval} prints such a report after each interval. The last interval ends when the
 * benchmark stops sending requests.
 *
 * @param timeMs the end of the interval, in ms since the epoch
 */
record IntervalReport(
        LoadPlan plan, long timeMs, long durationNs, long ops, long errors, long unknown)
        implements Document {
    /**
     * Returns the difference between two cumulative results. For the first interval, {@code before}
     * is null.
     */
    static IntervalReport between(
            LoadPlan plan, long timeMs, @Nullable LoadResult before, LoadResult after) {
        return before == null
                ? new IntervalReport(
                        plan,
                        timeMs,
                        after.durationNs(),
                        after.opsInTime(),
                        after.errors(),
                        after.unknown())
                : new IntervalReport(
                        plan,
                        timeMs,
                        after.durationNs() - before.durationNs(),
                        after.opsInTime() - before.opsInTime(),
                        after.errors() - before.errors(),
                        after.unknown() - before.unknown());
    }

    private double opsPerSecond() {
        return durationNs == 0 ? 0 : ops * 1e9 / durationNs;
    }

    private long durationMs() {
        return TimeUnit.NANOSECONDS.toMillis(durationNs);
    }

    @Override
    public void text(TextPage page) {
        page.line(LoadReport.throughput(plan, ops, durationMs(), opsPerSecond()) + "; "
                + LoadReport.failures(errors, unknown));
    }

    @Override
    public void json(Json json) {
        json.time("time", timeMs)
                .put("op", plan.op())
                .put("workload", plan.workload())
                .put("intervalMs", durationMs())
                .put("ops", ops)
                .put("opsPerSecond", opsPerSecond())
                .put("errors", errors)
                .put("unknown", unknown);
    }
}
