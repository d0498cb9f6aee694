package io.raftctl.dashboard.model;

import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.RecentEntries;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.SnapshotInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of polling every node of a cluster once.
 *
 * @param timeMs the time of the poll, in ms since the epoch
 * @param probeResults each node's answer to the status request, or the error if the node did not
 *     answer. A recording of the poll stores these raw answers instead of {@code cluster}.
 * @param cluster the cluster's leader, quorum and health, derived from {@code probeResults},
 *     {@code logs} and {@code readError}
 * @param events the events that the nodes have recorded since the previous poll, in order. In the
 *     first poll, this list holds each node's most recent events.
 * @param flaws descriptions of any damage in the journals, by node id
 * @param logs the last log entries of each node that answered, by node id
 * @param logDenial why the user may not read the logs, or null
 * @param readUs the latency of a linearizable read, or null if no read was served
 * @param readError why the read failed, or null if it succeeded or was not tried
 * @param activity the reports that have come since the previous poll, by {@link NodeState#key}
 * @param lateMs for the nodes whose status is old, by address, how long a newer one is overdue
 * @param snapshots the newest snapshot that each node has described, by {@link NodeState#key}
 */
public record Poll(
        long timeMs,
        List<ProbeResult> probeResults,
        ClusterView cluster,
        List<NodeEvent> events,
        Map<String, List<String>> flaws,
        Map<String, RecentEntries> logs,
        @Nullable String logDenial,
        @Nullable Long readUs,
        @Nullable String readError,
        LockSurvey locks,
        Map<String, Activity> activity,
        Map<String, Long> lateMs,
        Map<String, SnapshotInfo> snapshots) {
    /** An answer that is overdue by less is not worth a word. */
    private static final long LATE_MS = 400;

    public Poll {
        probeResults = List.copyOf(probeResults);
        events = List.copyOf(events);
        logs = Map.copyOf(logs);
    }

    /**
     * Creates a poll and derives its cluster view.
     *
     * @param clusterId the cluster to show, or null to show the cluster that most nodes belong to
     */
    public static Poll of(
            @Nullable UUID clusterId,
            long timeMs,
            List<ProbeResult> probeResults,
            List<NodeEvent> events,
            Map<String, RecentEntries> logs,
            @Nullable Long readUs,
            TrialRead read) {
        ClusterView view = ClusterView.of(clusterId, probeResults, ClusterView.LAG_BY_TIME);
        ClusterView cluster = read.addTo(view);
        return new Poll(
                timeMs,
                probeResults,
                checkLogs(cluster, logs),
                events,
                Map.of(),
                logs,
                null,
                readUs,
                read.isBusy() ? null : read.error(),
                LockSurvey.NONE,
                Map.of(),
                Map.of(),
                Map.of());
    }

    public Poll with(Map<String, Activity> reports, Map<String, Long> late) {
        return new Poll(
                timeMs,
                probeResults,
                cluster,
                events,
                flaws,
                logs,
                logDenial,
                readUs,
                readError,
                locks,
                reports,
                late,
                snapshots);
    }

    /** Returns whether a node's status is old enough to mislead. */
    public boolean isLate(NodeView node) {
        return lateMs.getOrDefault(node.address(), 0L) >= LATE_MS;
    }

    /** Returns a copy of this poll that includes the given list of the cluster's locks. */
    public Poll with(LockSurvey survey) {
        return new Poll(
                timeMs,
                probeResults,
                cluster,
                events,
                flaws,
                logs,
                logDenial,
                readUs,
                readError,
                survey,
                activity,
                lateMs,
                snapshots);
    }

    /** Returns a copy of this poll that says why the user may not read the logs. */
    public Poll withLogDenial(@Nullable String denial) {
        return new Poll(
                timeMs,
                probeResults,
                cluster,
                events,
                flaws,
                logs,
                denial,
                readUs,
                readError,
                locks,
                activity,
                lateMs,
                snapshots);
    }

    public Poll withSnapshots(Map<String, SnapshotInfo> newest) {
        return new Poll(
                timeMs,
                probeResults,
                cluster,
                events,
                flaws,
                logs,
                logDenial,
                readUs,
                readError,
                locks,
                activity,
                lateMs,
                Map.copyOf(newest));
    }

    public Poll withFlaws(Map<String, List<String>> damage) {
        return new Poll(
                timeMs,
                probeResults,
                cluster,
                events,
                damage,
                logs,
                logDenial,
                readUs,
                readError,
                locks,
                activity,
                lateMs,
                snapshots);
    }

    /** Returns the view, marked as diverged if two members have committed different entries. */
    private static ClusterView checkLogs(ClusterView view, Map<String, RecentEntries> logs) {
        Map<Long, RecentEntries.Line> committed = new HashMap<>();
        for (NodeView member : view.members()) {
            RecentEntries tail = logs.get(member.name());
            if (tail == null || !member.isReachable()) {
                continue;
            }
            for (RecentEntries.Line line : tail.lines()) {
                RecentEntries.Line other = line.index() > tail.commitIndex()
                        ? null
                        : committed.putIfAbsent(line.index(), line);
                if (other != null && (other.term() != line.term() || other.crc() != line.crc())) {
                    return view.withConflict(
                            "the nodes committed different entries at index " + line.index());
                }
            }
        }
        return view;
    }
}
