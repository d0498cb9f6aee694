package io.raftctl.cluster;

import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.ActivityRead;
import io.raftd.protocol.wire.Request;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Two reports of one process, whose counters give its rates.
 *
 * @param before null if there is only one
 */
public record NodeActivity(@Nullable Activity before, Activity now) {
    /** Rates over a shorter time would be too jumpy to read. */
    private static final long MIN_INTERVAL_MS = 700;

    public static Request request(boolean withSeries) {
        return Request.newBuilder()
                .setActivityRead(ActivityRead.newBuilder().setSeries(withSeries))
                .build();
    }

    /** Takes a newer report. One from a restarted node begins again. */
    public NodeActivity then(Activity next) {
        long intervalMs = next.getUptimeMs() - now.getUptimeMs();
        if (intervalMs <= 0) {
            return intervalMs == 0 ? this : new NodeActivity(null, next);
        }
        return before != null && intervalMs < MIN_INTERVAL_MS ? this : new NodeActivity(now, next);
    }

    /** Returns how fast a counter rises, or null if that is unknown. */
    public @Nullable Double perSecond(ToLongFunction<Activity> counter) {
        return before == null
                ? null
                : (Double) perSecond(counter.applyAsLong(now) - counter.applyAsLong(before));
    }

    /** Returns the rate at which a counter has risen by this much. */
    public double perSecond(long rise) {
        return before == null
                ? 0
                : Math.max(0, rise) * 1000.0 / (now.getUptimeMs() - before.getUptimeMs());
    }

    /** Works like {@link #perSecond}, for the process, which has a time of its own. */
    public @Nullable Double processPerSecond(ToLongFunction<Activity.Process> counter) {
        if (before == null || !before.hasProcess()) {
            return null;
        }
        long ms = now.getProcess().getUptimeMs() - before.getProcess().getUptimeMs();
        long rise =
                counter.applyAsLong(now.getProcess()) - counter.applyAsLong(before.getProcess());
        return ms <= 0 ? null : (Double) (rise * 1000.0 / ms);
    }
}
