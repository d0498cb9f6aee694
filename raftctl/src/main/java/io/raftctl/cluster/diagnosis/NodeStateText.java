package io.raftctl.cluster.diagnosis;

import io.raftctl.cli.output.ProgressBar;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.Tone;
import io.raftctl.cluster.view.AlarmText;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.MemberState;
import io.raftd.names.NodeRole;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the text of the columns ROLE, STATE and LAG for one node in the table of a cluster's
 * nodes. Both {@code raftctl status} and the dashboard show that table. The input is a
 * {@link ClusterView}, which holds the status that each node gave when raftctl last asked.
 */
public final class NodeStateText {
    private NodeStateText() {}

    /** Returns the text of the STATE cell, such as "up", "disk low" or "unreachable 4m12s". */
    public static String of(ClusterView view, NodeView node) {
        Status status = node.status();
        NodeView.Progress progress = node.progress();
        if (node.isRefused()) {
            return "refused";
        }
        if (node.witness() != null) {
            return node.isBusy() ? "up, but busy" : "up, says " + node.witness();
        }
        if (JoinerView.inPlaceOf(node, view) != null) {
            return "empty disk";
        }
        if (status == null) {
            return unreachable(progress == null ? null : progress.lastContactMs());
        }
        if (node.membership() == NodeView.Membership.NONE) {
            return nonMember(view, node, status);
        }
        if (node.isDamaged()) {
            return status.getState();
        }
        if (isOldLeader(view, status)) {
            return "old leader";
        }
        List<AlarmText> alarms = AlarmText.of(status);
        for (AlarmText alarm : alarms) {
            if (alarm.critical()) {
                return alarm.state();
            }
        }
        if (progress != null && !progress.reachable()) {
            return "cut off";
        }
        NodeView.Transfer transfer = node.transfer();
        if (transfer != null) {
            return "snapshot " + ProgressBar.percent(transfer.doneBytes(), transfer.totalBytes())
                    + "%";
        }
        if (!MemberState.MEMBER.is(status.getState())) {
            return status.getState();
        }
        if (DiskHeadroom.of(status).isLow()) {
            return "disk low";
        }
        if (!alarms.isEmpty()) {
            return alarms.getFirst().state();
        }
        List<FindingCode> reasons = Assessment.of(view).reasonsOf(node.name());
        return Stream.of(FindingCode.STALLED, FindingCode.BUSY, FindingCode.LAGGING)
                .filter(reasons::contains)
                .map(code -> code.name().toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse(view.leader() == null ? "up, no leader" : "up");
    }

    /**
     * Returns the STATE cell of an unreachable node. {@code silentMs} is the time since the node
     * last answered, or null if that time is unknown.
     */
    public static String unreachable(@Nullable Long silentMs) {
        return silentMs == null || silentMs < 1000
                ? "unreachable"
                : "unreachable " + Text.duration(silentMs / 1000 * 1000);
    }

    /**
     * Returns the colour of the node's STATE cell. It is BAD if the node seems to be down. It is
     * WARNING if the node has some other problem, or if other members can reach it but raftctl
     * cannot. Otherwise it is PLAIN.
     */
    public static Tone tone(ClusterView view, NodeView node) {
        if (!node.isReachable()) {
            return node.witness() == null ? Tone.BAD : Tone.WARNING;
        }
        // An unreachable node can have the same id.
        return Assessment.of(view).reasonsOf(node.name()).stream()
                        .anyMatch(code -> code != FindingCode.UNREACHABLE)
                ? Tone.WARNING
                : Tone.PLAIN;
    }

    /**
     * Returns the ROLE cell, or null if the role is unknown. Also returns null for a node that
     * claims to lead but is not confirmed by a quorum.
     */
    public static @Nullable String role(ClusterView view, NodeView node) {
        Status status = node.status();
        if (status == null || status.getRole().isEmpty()) {
            return null;
        }
        return switch (NodeRole.of(status.getRole())) {
            case LEADER -> node.equals(view.leaderNode()) ? status.getRole() : null;
            default -> shown(status.getRole());
        };
    }

    /** Returns a role as tables show it: a node in the pre-vote phase appears as a candidate. */
    public static @Nullable String shown(@Nullable String role) {
        return NodeRole.PRECANDIDATE.word().equals(role) ? NodeRole.CANDIDATE.word() : role;
    }

    /**
     * Returns the LAG cell: the number of log entries by which the node is behind. Returns null if
     * that number is unknown or the node does not answer.
     */
    public static @Nullable Long lag(NodeView node) {
        return node.progress() == null || !node.isReachable()
                ? null
                : node.progress().lag();
    }

    /**
     * Returns the free disk space in bytes, or null if the node has not measured it because it has
     * not joined a cluster yet.
     */
    public static @Nullable Long diskFree(Status status) {
        return status.getCluster().isEmpty() && status.getDiskFreeBytes() == 0
                ? null
                : status.getDiskFreeBytes();
    }

    private static String nonMember(ClusterView view, NodeView node, Status status) {
        if (Assessment.of(view).reasonsOf(node.name()).contains(FindingCode.OTHER_CLUSTER)) {
            return "other cluster";
        }
        return MemberState.MEMBER.is(status.getState()) ? "not a member" : status.getState();
    }

    private static boolean isOldLeader(ClusterView view, Status status) {
        return NodeRole.LEADER.is(status.getRole())
                && view.term() != null
                && status.getTerm() < view.term();
    }
}
