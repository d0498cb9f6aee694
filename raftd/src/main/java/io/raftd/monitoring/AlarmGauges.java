package io.raftd.monitoring;

import io.raftd.names.AlarmCode;
import io.raftd.names.MemberState;
import io.raftd.names.TaskState;
import io.raftd.node.NodeCondition;
import io.raftd.protocol.status.BackupAge;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.status.Lag;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values of the metric {@code raftd_alarm}: what {@code raftctl health --local} would report,
 * and on a leader also what it sees in its peers. The codes are those of raftctl's findings.
 */
final class AlarmGauges {
    private AlarmGauges() {}

    /** Returns every code that a node can detect by itself, and whether it applies. */
    static Map<String, Boolean> of(Status status, NodeCondition condition) {
        Map<String, Boolean> codes = new LinkedHashMap<>();
        boolean damaged = MemberState.DAMAGED.is(status.getState());
        boolean formed = damaged || !status.getCluster().isEmpty();
        boolean led = formed && !damaged && !status.getLeader().isEmpty();
        codes.put("NOT_FORMED", !formed);
        codes.put("NO_LEADER", formed && !led);
        codes.put("WRITES_REFUSED", condition.writesRefused());
        codes.put("WRITES_STALLED", !condition.writesRefused() && condition.writesStalled());
        codes.put(
                "UNREACHABLE",
                status.getPeersList().stream().anyMatch(peer -> !peer.getRecentlyActive()));
        codes.put("STALLED", status.getPeersList().stream().anyMatch(AlarmGauges::isStalled));
        boolean behind = status.getOverdueEntries() > 0
                || status.getCommitIndex() - status.getAppliedIndex() > Lag.MAX_ENTRIES;
        codes.put(
                "LAGGING",
                led && behind
                        || status.getPeersList().stream()
                                .anyMatch(peer -> isLaggingVoter(peer, status)));
        codes.put("NO_CONNECTION", status.getBrokenLinksCount() > 0);
        codes.put("REBUILDING", MemberState.REBUILDING.is(status.getState()));
        codes.put("DAMAGED", damaged);
        codes.put("BUSY", status.getBusyMs() > 0);
        codes.put("LOW_DISK", DiskHeadroom.of(status).isLow());

        // The rest concerns a member of a cluster.
        Status member = status.getCluster().isEmpty() ? Status.getDefaultInstance() : status;
        StateSize size = StateSize.of(List.of(member));
        codes.put(
                "STATE_SIZE",
                size != null && size.isNearLimit()
                        || StateSize.fitsOnlyOnce(member)
                        || member.getMemoryWarningsCount() > 0);
        codes.put("BACKUP_OVERDUE", BackupAge.warning(List.of(member)) != null);
        codes.put("HISTORY_SHORT", member.getCoordination().getHistoryShort());
        codes.put(
                "KEEPS_FAILING",
                member.getAutopilotTasksList().stream()
                        .anyMatch(task -> TaskState.of(task.getState()) == TaskState.HELD_BACK));
        for (AlarmCode alarm : AlarmCode.values()) {
            codes.merge(
                    alarm.findingCode(),
                    member.getAlarmsList().contains(alarm.word()),
                    Boolean::logicalOr);
        }
        return codes;
    }

    private static boolean isStalled(PeerStatus peer) {
        return peer.getRecentlyActive()
                && peer.getPace().getStalledMs() > peer.getPace().getLimitMs()
                && !peer.hasTransfer();
    }

    private static boolean isLaggingVoter(PeerStatus peer, Status leader) {
        return peer.getRecentlyActive()
                && !isStalled(peer)
                && peer.getPace().getLagMs() > peer.getPace().getLimitMs()
                && leader.getVotersList().stream()
                        .anyMatch(voter -> voter.getDisk().equals(peer.getDisk()));
    }
}
