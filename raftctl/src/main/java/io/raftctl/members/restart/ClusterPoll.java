package io.raftctl.members.restart;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;

/**
 * A view of the cluster, with the time at which the nodes were asked.
 *
 * @param askedMs the time by this machine's clock, just before the requests were sent
 */
record ClusterPoll(ClusterView view, long askedMs) {
    /**
     * Returns whether the node's process has certainly started after this time. The answer rests on
     * the node's uptime, so the node's own clock may be wrong.
     */
    boolean hasStartedAfter(NodeView node, long timeMs) {
        return node.status() != null && askedMs - node.status().getUptimeMs() > timeMs;
    }
}
