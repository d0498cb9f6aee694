package io.raftctl.cluster;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out from a {@link ClusterView} which members have failed, moved or lost their disks. */
public final class MemberLookup {
    private MemberLookup() {}

    /**
     * Returns the node that a health problem ({@code reason}) is about, or null. Several nodes can
     * have the same id, so this method also compares each node's reachability and membership with
     * the problem.
     */
    public static @Nullable NodeView subject(ClusterView view, Reason reason) {
        boolean reachable = reason.code() != Reason.Code.UNREACHABLE;
        boolean foreign = reason.code() == Reason.Code.OTHER_CLUSTER;
        return view.nodes().stream()
                .filter(node ->
                        node.name().equals(reason.node()) && node.isReachable() == reachable)
                .filter(node -> !foreign || node.membership() == NodeView.Membership.NONE)
                .findFirst()
                .orElse(null);
    }

    /** Returns the sorted ids of the voters that do not answer and have no witness. */
    public static List<String> missingVoters(ClusterView view) {
        return voters(view, node -> !node.isReachable() && node.witness() == null);
    }

    /** Returns the sorted ids of the voters that match the filter. */
    public static List<String> voters(ClusterView view, Predicate<NodeView> filter) {
        return view.nodes().stream()
                .filter(NodeView::isVoter)
                .filter(filter)
                .map(NodeView::name)
                .sorted()
                .toList();
    }

    /**
     * Returns how many more voters an election needs. A voter does not count while it is rebuilding
     * its log, because it cannot vote during that time.
     */
    public static int missingVotes(ClusterView view) {
        int able = voters(
                        view,
                        node -> (node.isReachable() || node.witness() != null)
                                && !node.isRebuilding())
                .size();
        return view.quorum() == null ? 0 : Math.max(0, view.quorum().needed() - able);
    }

    /** Returns whether a member says itself that it has no leader. Only then may recovery help. */
    static boolean reportsNoLeader(ClusterView view) {
        return view.members().stream()
                .map(NodeView::status)
                .anyMatch(status -> status != null && status.getLeader().isEmpty());
    }

    /**
     * Returns the member's new address, or null if the member has not moved. A reachable member
     * reports its address itself. For an unreachable member, this method uses the address that the
     * member has announced to its peers.
     */
    public static @Nullable String newAddress(ClusterView view, NodeView member) {
        if (member.status() != null) {
            String own = member.status().getAddress();
            return Endpoint.areApart(member.address(), own) ? own : null;
        }
        return view.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.status()))
                .flatMap(status -> status.getElsewhereList().stream())
                .filter(caller -> caller.getNode().equals(member.id())
                        && caller.getDisk().size() == Uuids.BYTES
                        && String.valueOf(Uuids.uuid(caller.getDisk())).equals(member.diskId()))
                .map(MemberInfo::getAddress)
                .findFirst()
                .orElse(null);
    }

    /**
     * Detects a member that was restarted on an empty data directory. Such a member appears
     * unreachable, while a non-member answers with the same id. Returns that non-member, or null.
     */
    public static @Nullable NodeView onEmptyDisk(ClusterView view, NodeView member) {
        if (member.isReachable()) {
            return null;
        }
        return view.nodes().stream()
                .filter(node -> node.name().equals(member.id())
                        && node.status() != null
                        && node.status().getCluster().isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Returns the node's host, or its whole address if that address is invalid. */
    public static String host(NodeView node) {
        try {
            return Endpoint.parse(node.address()).host();
        } catch (IllegalArgumentException invalid) {
            return node.address();
        }
    }
}
