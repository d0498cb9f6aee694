package io.raftctl.members.restart;

import io.raftctl.cluster.StopCheck;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Contact.Obstacle;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which member is next, and whether the cluster can lose it. The order is worked out again
 * from each view, because the leader can change at any time. Members are known by their disk ids.
 */
final class RestartPlan {
    private final Set<String> skipped = new HashSet<>();
    private final Set<String> pending = new HashSet<>();

    /** The members that were down when a run continued. Their command may bring them back. */
    private final Set<String> down = new HashSet<>();

    /**
     * Plans the restart of all members that are not in {@code skip}.
     *
     * @param sinceMs the start of the run that this one continues, or null for a new run
     */
    RestartPlan(ClusterPoll poll, List<String> skip, @Nullable Long sinceMs) {
        for (NodeView node : poll.view().members()) {
            if (skip.stream().anyMatch(node::isCalled)) {
                skipped.add(node.diskId());
            } else if (sinceMs == null || !poll.hasStartedAfter(node, sinceMs)) {
                pending.add(node.diskId());
                if (sinceMs != null && isDown(node)) {
                    down.add(node.diskId());
                }
            }
        }
    }

    static boolean isDown(NodeView node) {
        return !node.isReachable()
                && !node.isRefused()
                && node.witness() == null
                && node.contact().obstacle() != Obstacle.DENIAL;
    }

    /** Returns whether the node runs, but neither a direct nor a relayed connection leads to it. */
    static boolean lacksRelay(NodeView node) {
        return node.witness() != null
                && !node.isBusy()
                && node.contact().obstacle() != Obstacle.DENIAL;
    }

    /** Returns the members that are left: those that are down, learners, followers, the leader. */
    List<NodeView> order(ClusterView view) {
        return view.members().stream()
                .filter(node -> pending.contains(node.diskId()))
                .sorted(Comparator.comparing(NodeView::isReachable)
                        .thenComparing(NodeView::isVoter)
                        .thenComparing(node -> node.equals(view.leaderNode()))
                        .thenComparing(NodeView::name))
                .toList();
    }

    /** Returns the members that this run or an earlier one has restarted. */
    List<NodeView> earlier(ClusterView view) {
        return view.members().stream()
                .filter(node ->
                        !pending.contains(node.diskId()) && !skipped.contains(node.diskId()))
                .toList();
    }

    void done(NodeView node) {
        pending.remove(node.diskId());
        down.remove(node.diskId());
    }

    /** Returns why the next member must not be restarted now, or null if it may. */
    @Nullable
    String obstacle(ClusterView view) {
        if (!view.isAnswered()) {
            return "no node answers";
        }
        for (NodeView node : view.members()) {
            boolean expected =
                    skipped.contains(node.diskId()) || down.contains(node.diskId()) && isDown(node);
            if (!expected && lacksRelay(node)) {
                return node.name() + " is up according to " + node.witness()
                        + ", but this machine cannot reach it, and no member can relay the"
                        + " connection: "
                        + node.error();
            }
            if (!expected && !node.isReachable()) {
                return node.name()
                        + (isDown(node) ? " is down: " : " cannot be asked: ")
                        + node.error();
            }
        }
        if (view.leaderNode() == null) {
            return "there is no leader";
        }
        if (Assessment.of(view).has(FindingCode.DIVERGED)) {
            return "nodes have conflicting data";
        }
        if (view.joint()) {
            return "a membership change is in progress";
        }
        List<NodeView> order = order(view);
        if (order.isEmpty()) {
            return null;
        }
        String obstacle = new StopCheck(view, order.getFirst()).obstacle();
        return obstacle == null
                ? null
                : "the cluster cannot tolerate the loss of " + order.getFirst().name() + ": "
                        + obstacle;
    }
}
