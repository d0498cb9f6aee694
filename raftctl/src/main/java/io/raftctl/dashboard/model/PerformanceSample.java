package io.raftctl.dashboard.model;

import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.protocol.wire.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one poll measured: one point of the dashboard's charts. A value is null if it is unknown.
 *
 * @param timeMs the time of the poll, in ms since the epoch
 * @param commit how far the cluster's log was committed
 * @param writesPerSecond how many committed entries changed keys, whichever client sent them
 * @param readUs the latency of the dashboard's own linearizable read
 * @param nodes the values of the nodes that answered, by {@link NodeState#key}
 */
public record PerformanceSample(
        long timeMs,
        @Nullable Commit commit,
        @Nullable Double writesPerSecond,
        @Nullable Long writeP99Us,
        @Nullable Long readUs,
        @Nullable Long locks,
        @Nullable Long lockWaiters,
        Map<String, Speed> nodes) {
    /** The shortest time over which the rate of writes is measured, if there are such samples. */
    private static final long RATE_MS = 900;

    /**
     * A commit index, with the leader that reported it and that leader's clock.
     *
     * @param revision the store's revision, or null if it is unknown
     */
    public record Commit(
            long index, @Nullable Long revision, @Nullable String leader, long clockMs) {}

    /**
     * One node's values.
     *
     * @param requestsPerSecond the reads and writes that it served
     * @param counter null in an old recording, which has only the rate
     * @param lag the entries that it has yet to receive, if it follows a leader
     * @param roundTripsUs the round-trip time to each peer, by node id
     */
    public record Speed(
            @Nullable Double requestsPerSecond,
            @Nullable Counter counter,
            @Nullable Long fsyncP99Us,
            @Nullable Long lag,
            Map<String, Long> roundTripsUs) {}

    /** The requests that a process has served in its life. */
    public record Counter(long requests, long uptimeMs) {}

    public PerformanceSample {
        nodes = Map.copyOf(nodes);
    }

    /**
     * Returns the requests per second that all nodes served, or null if none can tell. The result
     * is at least the cluster's rate of writes. A node that has stopped answering no longer reports
     * the requests that it served, but its writes still count in that rate.
     */
    public @Nullable Double requestsPerSecond() {
        return nodes.values().stream()
                .flatMap(node -> Stream.ofNullable(node.requestsPerSecond))
                .reduce(Double::sum)
                .map(sum -> Math.max(sum, Objects.requireNonNullElse(writesPerSecond, 0.0)))
                .orElse(null);
    }

    static PerformanceSample of(Poll poll, List<PerformanceSample> earlier) {
        ClusterView cluster = poll.cluster();
        boolean isOld = cluster.leaderNode() != null && poll.isLate(cluster.leaderNode());
        Status leader = cluster.leaderNode() == null || isOld
                ? null
                : cluster.leaderNode().status();
        Commit commit = cluster.commitIndex() == null || isOld
                ? null
                : new Commit(
                        cluster.commitIndex(),
                        revision(cluster, leader),
                        cluster.leader(),
                        leader == null ? 0 : leader.getWallTimeMs());
        boolean coordinates = leader != null && leader.hasCoordination();
        CoordinationStatus locks =
                leader == null ? CoordinationStatus.getDefaultInstance() : leader.getCoordination();
        Map<String, Speed> speeds = new HashMap<>();
        for (NodeView node : cluster.nodes()) {
            Status status = node.status();
            if (status != null && !poll.isLate(node)) {
                Long lag = leader == null || node.equals(cluster.leaderNode())
                        ? null
                        : NodeStateText.lag(node);
                speeds.put(NodeState.key(node), speed(NodeState.key(node), status, lag, earlier));
            }
        }
        return new PerformanceSample(
                poll.timeMs(),
                commit,
                commit == null ? null : writeRate(commit, poll.timeMs(), earlier),
                leader != null && leader.hasWriteP99Us() ? leader.getWriteP99Us() : null,
                poll.readUs(),
                coordinates ? locks.getLocks() : null,
                coordinates ? locks.getLockWaiters() : null,
                speeds);
    }

    private static @Nullable Double writeRate(
            Commit now, long timeMs, List<PerformanceSample> earlier) {
        int i = earlier.size() - 1;
        while (i > 0 && timeMs - earlier.get(i).timeMs < RATE_MS) {
            i--;
        }
        Commit then = i < 0 ? null : earlier.get(i).commit;
        if (then == null) {
            return null;
        }
        // A poll ends when the slowest node has answered, so the leader's clock is more exact.
        boolean oneClock = now.clockMs > then.clockMs
                && then.clockMs > 0
                && Objects.equals(now.leader, then.leader);
        long ms = oneClock ? now.clockMs - then.clockMs : timeMs - earlier.get(i).timeMs;
        Long revisions = now.revision == null || then.revision == null
                ? null
                : (Long) (now.revision - then.revision);
        return ms <= 0 ? null : (Double) (writes(now.index - then.index, revisions) * 1000.0 / ms);
    }

    /**
     * Returns how many of some entries were writes, given how far they have raised the revision.
     * Elections, changes of members and renewals of leases leave the revision alone. An import
     * raises it by any amount in one entry. If the rise is unknown, all entries count.
     */
    static long writes(long entries, @Nullable Long revisions) {
        return Math.max(0, revisions == null ? entries : Math.min(entries, revisions));
    }

    /** Returns the leader's revision, or else the highest one that a member reports. */
    private static @Nullable Long revision(ClusterView cluster, @Nullable Status leader) {
        Stream<Status> statuses = leader != null
                ? Stream.of(leader)
                : cluster.members().stream().flatMap(node -> Stream.ofNullable(node.status()));
        return statuses.filter(Status::hasCoordination)
                .map(status -> status.getCoordination().getRevision())
                .max(Long::compare)
                .orElse(null);
    }

    private static Speed speed(
            String key, Status status, @Nullable Long lag, List<PerformanceSample> earlier) {
        Map<String, Long> roundTrips = new HashMap<>();
        status.getRoundTripsList().forEach(peer -> roundTrips.put(peer.getNode(), peer.getUs()));
        Counter counter = status.hasRequests()
                ? new Counter(status.getRequests(), status.getUptimeMs())
                : null;
        return new Speed(
                counter != null
                        ? requestRate(key, counter, earlier)
                        : (Double) Math.rint(status.getOpsPerSecond()),
                counter,
                status.hasForceP99Us() ? status.getForceP99Us() : null,
                lag,
                Map.copyOf(roundTrips));
    }

    /** Returns null unless the same process has given an earlier count. */
    private static @Nullable Double requestRate(
            String key, Counter now, List<PerformanceSample> earlier) {
        Counter then = now;
        for (int i = earlier.size() - 1; i >= 0 && now.uptimeMs - then.uptimeMs < RATE_MS; i--) {
            Speed speed = earlier.get(i).nodes.get(key);
            if (speed == null || speed.counter == null || speed.counter.uptimeMs > then.uptimeMs) {
                break;
            }
            then = speed.counter;
        }
        long ms = now.uptimeMs - then.uptimeMs;
        return ms == 0 ? null : (Double) (Math.max(0, now.requests - then.requests) * 1000.0 / ms);
    }
}
