package io.raftctl.members;

import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.PeerStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where a learner stands on its way into the cluster, according to one view. */
enum JoinStep {
    CATCHING_UP,
    /** It has the configuration and keeps up, so the leader would let it vote. */
    READY,
    /** Another data directory answers under its name, so it will never catch up. */
    SUPERSEDED;

    /** {@code learner} is null if the view does not list it. */
    static JoinStep of(ClusterView view, @Nullable NodeView learner) {
        if (learner != null && learner.equals(view.leaderNode())) {
            return READY;
        }
        if (learner != null && MemberLookup.hasLostDisk(view, learner)) {
            return SUPERSEDED;
        }
        NodeView.Progress progress = learner == null ? null : learner.progress();
        if (learner == null || progress == null || !progress.reachable()) {
            return CATCHING_UP;
        }
        PeerStatus.Pace pace = view.pace(learner);
        boolean keepsUp = pace.hasLagMs()
                && Math.max(pace.getLagMs(), pace.getStalledMs()) <= pace.getLimitMs();
        return keepsUp
                        && progress.matchIndex()
                                >= Objects.requireNonNullElse(view.configIndex(), 1L)
                ? READY
                : CATCHING_UP;
    }
}
