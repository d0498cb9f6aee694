package io.raftd.monitoring;

import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.RequestMeter;
import io.raftd.metrics.RequestType;

import java.util.Map;

/**
 * The counters and latency measurements of a node since its process started, for export as metrics.
 * The {@link DurationBuckets} and {@link RequestMeter} objects are live, so their values keep
 * changing. Any thread may read them.
 */
public record NodeTotals(
        long leaderChanges,
        long droppedEvents,
        DurationBuckets fsyncs,
        DurationBuckets commits,
        Map<RequestType, RequestMeter> requests) {}
