package io.raftd.monitoring;

import io.raftd.names.AlarmCode;
import io.raftd.names.MemberState;
import io.raftd.names.NodeRole;
import io.raftd.node.Checkpoint;
import io.raftd.node.NodeCondition;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Status;
import io.raftd.text.TerminalText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a running node at one moment, for metrics and health checks. The node's event loop
 * takes the sample.
 */
public record NodeSample(
        Status status,
        NodeCondition condition,
        Checkpoint checkpoint,
        NodeTotals totals,
        boolean refusesClients) {
    boolean leads() {
        return NodeRole.LEADER.is(status.getRole());
    }

    /** Returns why clients should avoid this node, or null if the node is ready to serve them. */
    @Nullable
    String notReady() {
        if (refusesClients) {
            return "this node is running on a copied data directory, or another cluster counts it"
                    + " as a member";
        }
        if (status.getAlarmsList().contains(AlarmCode.DIRECTORY_LOST.word())) {
            return "the data directory is lost";
        }
        if (status.getLeader().isEmpty()) {
            return "no leader";
        }
        if (status.getDiskStalledMs() > 0) {
            return "the disk has stalled";
        }
        if (condition.writesStalled() && !condition.writesRefused()) {
            return "writes are stalled: too few voters are storing new entries to form a quorum";
        }
        if (status.getStaging()) {
            return "waiting for the autopilot to make this node a voter: " + summary();
        }
        return condition.caughtUp() ? null : "catching up: " + summary();
    }

    /** Returns the node's alarms by etcd's names. */
    List<String> etcdAlarms() {
        List<String> alarms = new ArrayList<>();
        if (status.getAlarmsList().contains(AlarmCode.NO_SPACE.word()) || status.getStateFull()) {
            alarms.add("NOSPACE");
        }
        if (status.getAlarmsList().contains(AlarmCode.DIVERGED.word())) {
            alarms.add("CORRUPT");
        }
        return alarms;
    }

    /** Describes the node in one line, such as {@code follower, term 4, lag 0, leader n1}. */
    String summary() {
        if (status.getRole().isEmpty()) {
            return status.getState() + ": "
                    + TerminalText.escape(WireAdvice.hint(status).toString());
        }
        String state =
                MemberState.MEMBER.is(status.getState()) ? "" : " (" + status.getState() + ")";
        String leader = status.getLeader().isEmpty()
                ? "no leader"
                : "lag " + condition.lag() + ", leader " + TerminalText.escape(status.getLeader());
        return status.getRole() + state + ", term " + status.getTerm() + ", " + leader;
    }
}
