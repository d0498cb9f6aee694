package io.raftctl.health.inspect;

import io.raftctl.cluster.NodeActivity;
import io.raftctl.cluster.NodeFacts;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;

import org.jspecify.annotations.Nullable;

/**
 * A node that {@code member show} has just asked.
 *
 * @param before its previous status, or null
 */
record MeasuredNode(
        ClusterView cluster,
        NodeView view,
        long nowMs,
        @Nullable NodeActivity activity,
        @Nullable Status before)
        implements NodeFacts {
    @Override
    public String state() {
        return NodeStateText.of(cluster, view);
    }

    @Override
    public @Nullable Long ageMs() {
        return view.isReachable() ? (Long) 0L : null;
    }

    @Override
    public @Nullable Number requestsPerSecond() {
        Status now = view.status();
        if (now == null || before == null || now.getUptimeMs() <= before.getUptimeMs()) {
            return null;
        }
        return (now.getRequests() - before.getRequests())
                * 1000.0
                / (now.getUptimeMs() - before.getUptimeMs());
    }
}
