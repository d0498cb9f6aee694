package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.names.MemberState;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the members of a cluster, such as which have failed, moved or lost their
 * disks. The answers come from a {@link ClusterView}, the statuses that the nodes gave in one poll.
 *
 * <p>A member is identified by its id together with its <em>disk id</em>, the random id of its data
 * directory. A node that starts with an empty directory is therefore not the member whose id it
 * has.
 */
public final class MemberLookup {
    private static final int SHOWN_DISK = 8;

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

    /**
     * Returns the sorted ids of the voters that seem to be down: they do not answer raftctl, and no
     * other member (a "witness") reports a connection to them.
     */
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

    /** Returns how many more voters must be able to vote before an election can succeed. */
    public static int missingVotes(ClusterView view) {
        return view.quorum() == null
                ? 0
                : Math.max(0, -view.voters().surplus(node -> canVote(view, node)));
    }

    /**
     * Returns whether the member could vote: it runs, at whatever address, and has not lost any of
     * its log.
     */
    static boolean canVote(ClusterView view, NodeView member) {
        return (member.isReachable()
                        || member.witness() != null
                        || newAddress(view, member) != null)
                && !member.isRebuilding()
                && !member.isDamaged()
                && !member.hasLostDirectory();
    }

    /**
     * Returns whether a node of the cluster itself reports that it has no leader. Without such a
     * report, raftctl may merely fail to reach a working cluster, and must not advise a disaster
     * recovery.
     */
    static boolean reportsNoLeader(ClusterView view) {
        return view.nodes().stream()
                .map(NodeView::status)
                .anyMatch(status -> status != null
                        && status.getLeader().isEmpty()
                        && view.clusterId() != null
                        && status.getCluster().equals(Uuids.bytes(view.clusterId())));
    }

    /**
     * Returns the member's new address, or null if the member has not moved. For a reachable
     * member, the configured address is compared with the one at which the member really runs
     * ({@link NodeView#actualAddress}). For an unreachable member, this method uses the address
     * that the member has announced to its peers.
     */
    public static @Nullable String newAddress(ClusterView view, NodeView member) {
        if (member.status() != null) {
            String own = member.actualAddress();
            return Endpoint.areApart(member.address(), own) ? own : null;
        }
        return view.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.status()))
                .flatMap(status -> status.getElsewhereList().stream()
                        .filter(caller -> !status.getInPlaceList().contains(caller.getDisk())))
                .filter(caller -> caller.getNode().equals(member.id())
                        && caller.getDisk().size() == Uuids.BYTES
                        && String.valueOf(Uuids.uuid(caller.getDisk())).equals(member.diskId()))
                .map(MemberInfo::getAddress)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns whether the member does not answer, while a node with its id but another data
     * directory does. A node that is evidently meant for another cluster does not count.
     */
    public static boolean hasLostDisk(ClusterView view, NodeView member) {
        return JoinerView.inPlaceOf(member, view) != null
                || !member.isReachable()
                        && view.nodes().stream()
                                .anyMatch(node -> node.name().equals(member.id())
                                        && node.isReachable()
                                        && (node.membership() != NodeView.Membership.NONE
                                                || node.address().equals(member.address())
                                                        && !isNeighbour(view, node)
                                                        && !seeksAnotherCluster(view, node)));
    }

    /**
     * Returns whether the node belongs to another cluster with several voters. A cluster of one
     * does not count, because a member that has lost its disk may have founded it by mistake.
     */
    private static boolean isNeighbour(ClusterView view, NodeView node) {
        Status status = node.status();
        return status != null
                && status.getVotersCount() > 1
                && view.clusterId() != null
                && !status.getCluster().equals(Uuids.bytes(view.clusterId()));
    }

    /**
     * Returns whether a node with an empty data directory was started to found or join another
     * cluster, judging by its options and by the nodes that it has found through them. Such a node
     * must not be added here, even if it has the id or the address of one of our members.
     */
    public static boolean seeksAnotherCluster(ClusterView view, NodeView node) {
        Status status = node.status();
        if (status == null
                || view.clusterId() == null
                || node.isDamaged()
                || !status.getCluster().isEmpty()) {
            return false;
        }
        boolean seeks = status.getSeedDisksCount() > 0
                || hasStaleJoin(view, status)
                        && !status.getJoinList().equals(List.of(status.getAddress()))
                || MemberState.FORMING.is(status.getState());
        return seeks
                && Stream.concat(
                                view.members().stream().map(NodeView::diskId),
                                view.removed().stream().map(ClusterView.Removed::diskId))
                        .filter(Objects::nonNull)
                        .map(disk -> Uuids.bytes(UUID.fromString(disk)))
                        .noneMatch(status.getSeedDisksList()::contains);
    }

    /**
     * Returns whether the node has the option {@code --join}, the addresses at which it asks to be
     * added, and none of them can be that of another member.
     */
    public static boolean hasStaleJoin(ClusterView view, Status node) {
        return node.getJoinCount() > 0
                && view.members().stream()
                        .filter(member -> !member.name().equals(node.getNode()))
                        .allMatch(member -> node.getJoinList().stream()
                                .allMatch(seed -> Endpoint.areApart(seed, member.actualAddress())));
    }

    /**
     * Returns a name for the member that commands accept: its id, followed by the start of its disk
     * id if another member has the same id.
     */
    public static String uniqueName(ClusterView view, NodeView member) {
        return view.allCalled(member.name()).size() < 2 || member.diskId() == null
                ? member.name()
                : member.name() + "/" + member.diskId().substring(0, SHOWN_DISK);
    }

    /** Returns whether the member has received entries that it has not acknowledged. */
    public static boolean hasUnstoredEntries(NodeView node) {
        return node.isUp()
                && node.status() != null
                && node.progress() != null
                && node.progress().lagEntries() > 0
                && node.status().getLastIndex() > node.progress().matchIndex();
    }

    /** Returns the node's host, or its whole address if that address is invalid. */
    public static String host(NodeView node) {
        try {
            return Endpoint.parse(node.address()).host();
        } catch (IllegalArgumentException invalid) {
            return node.address();
        }
    }

    /**
     * Returns whether the leader runs an old release that refuses two members at one address, even
     * while one replaces the other. Such a leader is recognized by the absence of a field that only
     * newer releases put into their status: the time by which a follower may lag.
     */
    public static boolean needsUniqueAddresses(ClusterView view) {
        return view.leaderNode() != null
                && view.members().stream().allMatch(member -> view.pace(member).getLimitMs() == 0);
    }
}
