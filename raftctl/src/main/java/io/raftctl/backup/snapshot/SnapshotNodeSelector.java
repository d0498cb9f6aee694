package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Job;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Selects the node on which a {@code raftctl snapshot} command operates. */
final class SnapshotNodeSelector {
    /** A follower is fresh if it lags the leader by at most this many entries. */
    private static final long MAX_FRESH_LAG = 1000;

    private SnapshotNodeSelector() {}

    /**
     * Returns a cluster view that is known to be current. In this view, the leader's commit index
     * includes every write that was committed before this call. The method polls the nodes,
     * performs a linearizable read, and polls again. It repeats these steps until both polls show
     * the same leader and term.
     */
    static ClusterView confirmed(ClusterProbe probe, Job job) {
        while (true) {
            ClusterView before = probe.view(Inquiry.STATUS);
            Failure.check(probe.client().barrier());
            ClusterView after = probe.view(Inquiry.STATUS);
            if (after.leaderNode() != null
                    && Objects.equals(after.leader(), before.leader())
                    && Objects.equals(after.term(), before.term())) {
                job.advanced();
                return after;
            }
            job.awaitRetry(new Failure(ErrorCode.NO_LEADER, "the leader keeps changing"));
        }
    }

    /** Returns the leader's commit index, or 0 if it is unknown. */
    static long commit(ClusterView view) {
        NodeView leader = view.leaderNode();
        return leader == null || leader.status() == null ? 0 : leader.status().getCommitIndex();
    }

    /** Returns the named node. Fails if the node is unknown or unreachable. */
    static NodeView named(ClusterView view, String name) {
        NodeView member = view.member(name);
        NodeView node = member != null
                ? member
                : view.nodes().stream()
                        .filter(each -> each.isCalled(name))
                        .findFirst()
                        .orElseThrow(
                                () -> new Failure(ErrorCode.NOT_FOUND, "no node '" + name + "'")
                                        .withNext(Step.run("member", "list")));
        if (!node.isReachable()) {
            throw new Failure(
                            ErrorCode.UNREACHABLE,
                            node.name() + " is unreachable",
                            List.of(new Failure.Endpoint(
                                    node.address(), String.valueOf(node.error()))))
                    .withNext(Step.run("doctor"));
        }
        return node;
    }

    /**
     * Returns the named node. If {@code name} is null, returns the leader, or any reachable node if
     * there is no leader.
     */
    static NodeView orLeader(ClusterView view, @Nullable String name) {
        if (name != null) {
            return named(view, name);
        }
        NodeView leader = view.leaderNode();
        return leader != null
                ? leader
                : view.nodes().stream()
                        .filter(NodeView::isReachable)
                        .findFirst()
                        .orElseThrow();
    }

    /**
     * Returns the named node, or else the reachable members in the order in which a backup tries
     * them. Fresh followers come first, to keep load off the leader, and nodes with a full or hung
     * disk last.
     */
    static List<NodeView> followersFirst(ClusterView view, @Nullable String name) {
        return furthestFirst(view, name).stream()
                .sorted(Comparator.comparing(SnapshotNodeSelector::hasDiskAlarm)
                        .thenComparing(node -> !isFresh(view, node))
                        .thenComparing(node -> !node.equals(view.leaderNode())))
                .toList();
    }

    /** Returns the named node, or else the reachable members, by how much they have applied. */
    static List<NodeView> furthestFirst(ClusterView view, @Nullable String name) {
        List<NodeView> members = view.members().stream()
                .filter(NodeView::isReachable)
                .sorted(Comparator.comparingLong(SnapshotNodeSelector::applied).reversed())
                .toList();
        return name == null && !members.isEmpty() ? members : List.of(orLeader(view, name));
    }

    private static boolean hasDiskAlarm(NodeView node) {
        List<String> alarms = Objects.requireNonNull(node.status()).getAlarmsList();
        return alarms.contains(AlarmCode.NO_SPACE.word())
                || alarms.contains(AlarmCode.DISK_STALLED.word());
    }

    private static boolean isFresh(ClusterView view, NodeView node) {
        NodeView.Progress progress = node.progress();
        return node.isReachable()
                && !node.equals(view.leaderNode())
                && node.transfer() == null
                && progress != null
                && progress.reachable()
                && progress.lagEntries() <= MAX_FRESH_LAG;
    }

    /** Returns the node's applied index, or 0 if it is unknown. */
    static long applied(NodeView node) {
        return node.status() == null ? 0 : node.status().getAppliedIndex();
    }
}
