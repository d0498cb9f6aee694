package io.raftctl.cluster.view;

import com.google.protobuf.ByteString;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges from the reports in a view how well each member stores the leader's log. */
record ReplicationHealth(ClusterView view, long maxLag) {
    /** A disk with less space is full after the next few writes. */
    private static final long NO_SPACE_BYTES = 1 << 20;

    Fitness fitness(NodeView node) {
        Status status = node.status();
        List<AlarmCode> alarms = status == null
                ? List.of()
                : status.getAlarmsList().stream().map(AlarmCode::of).toList();
        if (node.hasLostDirectory()) {
            return Fitness.DIRECTORY_LOST;
        }
        if (alarms.contains(AlarmCode.DIVERGED)) {
            return Fitness.DIVERGED;
        }
        if (alarms.contains(AlarmCode.DISK_STALLED)) {
            return Fitness.DISK_STALLED;
        }
        if (alarms.contains(AlarmCode.NO_SPACE)
                || status != null
                        && DiskHeadroom.of(status).isLow()
                        && status.getDiskFreeBytes() < NO_SPACE_BYTES) {
            return Fitness.DISK_FULL;
        }
        // A busy node runs, but only another's word shows that it takes part.
        if (!node.isUp() || node.isBusy() && node.name().equals(node.witness())) {
            return Fitness.SILENT;
        }
        if (node.isRebuilding()) {
            return Fitness.REBUILDING;
        }
        PeerStatus.Pace pace = view.pace(node);
        if (pace.getStalledMs() > pace.getLimitMs()
                && node.transfer() == null
                && !node.declinesEntries()) {
            return Fitness.STALLED;
        }
        if (alarms.contains(AlarmCode.FILES_LOST)) {
            return Fitness.FILES_LOST;
        }
        return lag(node) == null ? Fitness.FIT : Fitness.LAGGING;
    }

    /** Says how far the member lags, or returns null if that is within the limit. */
    @Nullable
    String lag(NodeView node) {
        PeerStatus.Pace pace = view.pace(node);
        NodeView.Progress progress = node.progress();
        if (progress == null || progress.lastContactMs() == null) {
            return null;
        }
        Long lag = progress.lag();
        String entries = lag == null ? null : Phrases.count(lag, "entry", "entries");
        if (maxLag == ClusterView.LAG_BY_TIME && pace.hasLagMs()) {
            return pace.getLagMs() > pace.getLimitMs()
                    ? " is " + (entries == null ? "" : entries + " and ")
                            + Phrases.duration(pace.getLagMs()) + " behind the leader"
                    : null;
        }
        long limit = maxLag == ClusterView.LAG_BY_TIME ? ClusterView.DEFAULT_MAX_LAG : maxLag;
        if (progress.lagEntries() <= limit) {
            return null;
        }
        return entries == null
                ? " has not acknowledged any entries to the leader"
                : " is " + entries + " behind the leader; the limit is " + limit;
    }

    Voters<NodeView> voters() {
        Status configuration = view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .filter(status -> view.joint()
                        && status.getNewVotersCount() > 0
                        && Objects.equals(status.getConfigIndex(), view.configIndex()))
                .findFirst()
                .orElse(Status.getDefaultInstance());
        Set<List<NodeView>> broken = view.brokenLinks().stream()
                .map(link -> List.of(link.from(), link.to()))
                .collect(Collectors.toSet());
        return new Voters<>(
                among(configuration.getNewVotersList()),
                among(configuration.getOldVotersList()),
                view.members().stream()
                        .filter(node -> fitness(node) == Fitness.FIT)
                        .collect(Collectors.toSet()),
                (from, to) -> broken.isEmpty() || !broken.contains(List.of(from, to)),
                view.leader() == null ? null : view.member(view.leader()));
    }

    /** Returns the voters with these disks, or all voters if none are given. */
    private List<NodeView> among(List<ByteString> disks) {
        List<String> ids = disks.stream().map(ClusterViewBuilder::text).toList();
        return view.nodes().stream()
                .filter(node -> node.isVoter() && (ids.isEmpty() || ids.contains(node.diskId())))
                .toList();
    }
}
