package io.raftd.monitoring;

import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.RequestMeter;
import io.raftd.metrics.RequestType;

import java.util.Map;

/**
 * What a node has counted since its process started. The buckets and meters keep counting, and any
 * thread may read them.
 */
public record NodeTotals(
        long leaderChanges,
        long droppedEvents,
        DurationBuckets fsyncs,
        DurationBuckets commits,
        Map<RequestType, RequestMeter> requests) {}
