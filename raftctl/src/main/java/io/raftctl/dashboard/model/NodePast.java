package io.raftctl.dashboard.model;

import io.raftctl.dashboard.model.PerformanceSample.Speed;
import io.raftd.protocol.wire.Activity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a node has kept of the time before the dashboard asked.
 *
 * @param startMs when the node started, by this machine's clock
 */
record NodePast(long startMs, Activity.Series series) {
    private static final long STEP_MS = 1000;
    private static final long HOUR_MS = 3_600_000;

    /** Points that are further apart have a gap between them, as when the node was frozen. */
    private static final long MAX_GAP_MS = 2500;

    static NodePast of(Activity report, long nowMs) {
        return new NodePast(nowMs - report.getUptimeMs(), report.getSeries());
    }

    /** Returns a sample for each second of the hour before {@code endMs} of which a node knows. */
    static List<PerformanceSample> samples(Map<String, NodePast> nodes, long endMs) {
        List<PerformanceSample> samples = new ArrayList<>();
        for (long timeMs = endMs - HOUR_MS; timeMs < endMs; timeMs += STEP_MS) {
            PerformanceSample sample = sample(nodes, timeMs);
            if (sample != null) {
                samples.add(sample);
            }
        }
        return samples;
    }

    /**
     * The node that was furthest speaks for the cluster, since one that catches up commits faster.
     */
    private static @Nullable PerformanceSample sample(Map<String, NodePast> nodes, long timeMs) {
        Map<String, Speed> speeds = new HashMap<>();
        Step furthest = null;
        long writeP99Us = 0;
        for (Map.Entry<String, NodePast> node : nodes.entrySet()) {
            Step step = node.getValue().stepAt(timeMs);
            if (step != null) {
                Activity.Series own = step.series;
                speeds.put(
                        node.getKey(),
                        new Speed(
                                step.rate(own.getRequestsList()),
                                null,
                                known(own.getFsyncP99Us(step.end)),
                                null,
                                Map.of()));
                writeP99Us = Math.max(writeP99Us, own.getWriteP99Us(step.end));
                furthest = furthest == null || step.committedBefore() > furthest.committedBefore()
                        ? step
                        : furthest;
            }
        }
        return furthest == null
                ? null
                : new PerformanceSample(
                        timeMs,
                        null,
                        furthest.writeRate(),
                        known(writeP99Us),
                        null,
                        furthest.series.getLocks(furthest.end),
                        furthest.series.getLockWaiters(furthest.end),
                        speeds);
    }

    private static @Nullable Long known(long us) {
        return us == 0 ? null : (Long) us;
    }

    /** The time between the point at {@code end} and the one before. */
    private record Step(Activity.Series series, int end) {
        long ms() {
            return series.getUptimeMs(end) - series.getUptimeMs(end - 1);
        }

        double rate(List<Long> counter) {
            return Math.max(0, rise(counter)) * 1000.0 / ms();
        }

        double writeRate() {
            Long revisions =
                    end < series.getRevisionCount() ? (Long) rise(series.getRevisionList()) : null;
            return PerformanceSample.writes(rise(series.getCommitIndexList()), revisions)
                    * 1000.0
                    / ms();
        }

        private long rise(List<Long> counter) {
            return counter.get(end) - counter.get(end - 1);
        }

        long committedBefore() {
            return series.getCommitIndex(end - 1);
        }
    }

    private @Nullable Step stepAt(long timeMs) {
        int found = Collections.binarySearch(series.getUptimeMsList(), timeMs - startMs);
        int end = found < 0 ? -found - 2 : found;
        if (end < 1 || end >= points() || timeMs - startMs - series.getUptimeMs(end) > MAX_GAP_MS) {
            return null;
        }
        Step step = new Step(series, end);
        return step.ms() > 0 && step.ms() <= MAX_GAP_MS ? step : null;
    }

    private int points() {
        return IntStream.of(
                        series.getRequestsCount(),
                        series.getCommitIndexCount(),
                        series.getWriteP99UsCount(),
                        series.getFsyncP99UsCount(),
                        series.getLocksCount(),
                        series.getLockWaitersCount())
                .min()
                .orElseThrow();
    }
}
