package io.raftd.server.admin;

import io.raftd.protocol.wire.Activity;

import java.util.ArrayDeque;

/** The last hour of the few figures that the dashboard draws, a point a second. */
final class SeriesRing {
    static final int POINTS = 3600;

    private final ArrayDeque<Point> points = new ArrayDeque<>();

    /** The latencies are 0 if they are unknown. */
    record Point(
            long uptimeMs,
            long requests,
            long commitIndex,
            long revision,
            long writeP99Us,
            long fsyncP99Us,
            long locks,
            long lockWaiters) {}

    /** Returns whether this second has no point yet. */
    boolean isDue(long uptimeMs) {
        return points.isEmpty() || points.getLast().uptimeMs / 1000 != uptimeMs / 1000;
    }

    void add(Point point) {
        if (points.size() == POINTS) {
            points.removeFirst();
        }
        points.addLast(point);
    }

    Activity.Series series() {
        Activity.Series.Builder series = Activity.Series.newBuilder();
        for (Point point : points) {
            series.addUptimeMs(point.uptimeMs)
                    .addRequests(point.requests)
                    .addCommitIndex(point.commitIndex)
                    .addRevision(point.revision)
                    .addWriteP99Us(point.writeP99Us)
                    .addFsyncP99Us(point.fsyncP99Us)
                    .addLocks(point.locks)
                    .addLockWaiters(point.lockWaiters);
        }
        return series.build();
    }
}
