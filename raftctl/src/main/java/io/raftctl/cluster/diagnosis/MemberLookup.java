package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.MemberState;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.HostPort;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the members of a cluster, such as which have failed, moved or lost their
 * disks. The answers come from a {@link ClusterView}, which holds the status that each node gave
 * when raftctl last asked.
 *
 * <p>A member is identified by its id together with its <em>disk id</em>, the random id of its data
 * directory. If a member is restarted with an empty directory, it gets a new disk id. It then
 * counts as a different node, although its id is the same.
 */
public final class MemberLookup {
    private static final int SHOWN_DISK = 8;

    private MemberLookup() {}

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
     * Returns whether the member could vote in an election: it is running, possibly at a new
     * address, and it has not lost any of its log.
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
     * Returns the address at which the member now runs, if that differs from its address in the
     * Raft configuration. Otherwise returns null. If the member has answered raftctl, the new
     * address is its {@link NodeView#actualAddress}. If it has not, the new address is the one that
     * the member has announced when it connected to its peers.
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
     * Returns whether the member seems to have lost its data directory: the member does not answer,
     * but a node with the same id and a different data directory is running. That second node is
     * ignored if it belongs to another cluster or was started to join one.
     */
    public static boolean hasLostDisk(ClusterView view, NodeView member) {
        return JoinerView.inPlaceOf(member, view) != null
                || !member.isReachable()
                        && view.nodes().stream()
                                .anyMatch(node -> node.name().equals(member.id())
                                        && node.isReachable()
                                        && (node.membership() != NodeView.Membership.NONE
                                                || HostPort.same(node.address(), member.address())
                                                        && !isNeighbour(view, node)
                                                        && !seeksAnotherCluster(view, node)));
    }

    /**
     * Returns whether the node belongs to a different cluster, and that cluster has several voters.
     * A cluster with a single voter does not count, because one of our own members may have founded
     * it by mistake after losing its disk.
     */
    private static boolean isNeighbour(ClusterView view, NodeView node) {
        Status status = node.status();
        return status != null
                && status.getVotersCount() > 1
                && view.clusterId() != null
                && !status.getCluster().equals(Uuids.bytes(view.clusterId()));
    }

    /**
     * Returns whether the node has an empty data directory and was started to found or join a
     * different cluster. The evidence is the node's options {@code --bootstrap} and {@code --join},
     * and the disk ids of the nodes that it has found at the addresses in those options (its
     * "seeds"). Such a node must not be added to this cluster, even if it has a member's id or
     * address.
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
     * Returns whether the node's option {@code --join} is set, but does not lead to this cluster.
     * The option lists the addresses at which the node asks to be added. It is stale if each of
     * them clearly differs from the addresses of all other members.
     */
    public static boolean hasStaleJoin(ClusterView view, Status node) {
        return node.getJoinCount() > 0
                && view.members().stream()
                        .filter(member -> !member.name().equals(node.getNode()))
                        .allMatch(member -> node.getJoinList().stream()
                                .allMatch(seed -> Endpoint.areApart(seed, member.actualAddress())));
    }

    /**
     * Returns a name that identifies the member in raftctl commands. That is normally its id. If
     * another member has the same id, a slash and the start of the disk id are appended, as in
     * "n2/3fa85f64".
     */
    public static String uniqueName(ClusterView view, NodeView member) {
        return view.allCalled(member.name()).size() < 2 || member.diskId() == null
                ? member.name()
                : member.name() + "/" + member.diskId().substring(0, SHOWN_DISK);
    }

    /**
     * Returns whether the member's log has entries that the member has not acknowledged to the
     * leader, which suggests that they have arrived but are not on its disk yet.
     */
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
}
