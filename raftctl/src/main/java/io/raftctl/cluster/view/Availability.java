package io.raftctl.cluster.view;

import io.raftd.quorum.Voters;

import java.util.List;

/** Whether the statuses of a cluster say that it serves requests, or else why it does not. */
public enum Availability {
    AVAILABLE,
    NOT_FORMED,
    NO_QUORUM,
    NO_LEADER,
    /** The disk is full on the leader or on too many other voters. Reads are still served. */
    WRITES_REFUSED,
    /** There is a leader, but too few voters store its entries. */
    WRITES_STALLED;

    static Availability of(ClusterView view) {
        if (view.alone()) {
            boolean damaged = view.nodes().getFirst().isDamaged();
            if (!damaged && view.clusterId() == null) {
                return NOT_FORMED;
            }
            return damaged || view.leader() == null ? NO_LEADER : AVAILABLE;
        }
        if (view.quorum() == null) {
            return NOT_FORMED;
        }
        if (view.leader() != null) {
            return ofWrites(view);
        }
        boolean enoughRun = view.members().stream().anyMatch(NodeView::isBusy)
                && view.voters().surplus(node -> node.isBusy() || node.isUp()) >= 0;
        return view.quorum().isThere() || enoughRun ? NO_LEADER : NO_QUORUM;
    }

    /** A write needs space on the leader, and a quorum that stores it. */
    private static Availability ofWrites(ClusterView view) {
        Voters<NodeView> storing = view.storingVoters();
        List<NodeView> refusing = view.refusingMembers();
        Voters<NodeView> withSpace = storing;
        for (NodeView node : refusing) {
            withSpace = node.isUp() || node.declinesEntries() ? withSpace.with(node) : withSpace;
        }
        if (refusing.stream().anyMatch(node -> node.name().equals(view.leader()))
                || !storing.canCommit() && withSpace.canCommit()) {
            return WRITES_REFUSED;
        }
        // A leader whose disk stalls chooses a successor that can win, and gives it the whole log.
        return storing.canCommit()
                        || view.isLeaderStalled()
                                && storing.current().stream().anyMatch(storing::canLead)
                ? AVAILABLE
                : WRITES_STALLED;
    }
}
