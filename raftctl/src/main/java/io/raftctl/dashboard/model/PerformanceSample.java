package io.raftctl.dashboard.model;

import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The throughput and latency measured by one poll: one data point of the dashboard's charts.
 *
 * @param timeMs the time of the poll, in ms since the epoch
 * @param nodes the values of the nodes that answered, by {@link NodeState#key}
 * @param readUs the latency of a linearizable read, or null if no read was served
 */
public record PerformanceSample(
        long timeMs, Map<String, Speed> nodes, @Nullable Long readUs) {
    /** One node's values. {@code fsyncP99Us} is null if the node reported no recent fsync. */
    public record Speed(double opsPerSecond, @Nullable Long fsyncP99Us) {}

    public PerformanceSample {
        nodes = Map.copyOf(nodes);
    }

    static PerformanceSample of(Poll poll) {
        Map<String, Speed> speeds = new LinkedHashMap<>();
        for (NodeView node : poll.cluster().nodes()) {
            Status status = node.status();
            if (status != null) {
                Long fsync = status.hasForceP99Us() ? status.getForceP99Us() : null;
                speeds.put(NodeState.key(node), new Speed(status.getOpsPerSecond(), fsync));
            }
        }
        return new PerformanceSample(poll.timeMs(), speeds, poll.readUs());
    }
}
