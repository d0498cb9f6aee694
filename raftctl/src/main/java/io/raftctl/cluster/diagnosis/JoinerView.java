package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Capacity;
import io.raftd.text.HostPort;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What raftctl knows about a joiner: a running node with an empty data directory, which waits to be
 * added to a cluster. A joiner is either a new machine, or a member that has lost its disk and was
 * started again under its old id. The methods take a {@link ClusterView}, which holds the status
 * that each node gave when raftctl last asked.
 *
 * @param diskId the random id of the joiner's data directory, which distinguishes the joiner from a
 *     member with the same node id
 * @param stateLimit the most bytes of state machine data that the joiner can hold in memory, or 0
 *     if that is unknown
 */
public record JoinerView(String id, String diskId, String address, long stateLimit) {
    public static JoinerView of(Joiner joiner) {
        return new JoinerView(
                joiner.getNode(),
                Uuids.uuid(joiner.getDisk()).toString(),
                joiner.getAddress(),
                joiner.getMaxStateBytes());
    }

    /**
     * Returns all known joiners: those that have answered raftctl, and those that have contacted a
     * member and are listed in that member's status. A node that was started to found or join a
     * different cluster is left out.
     */
    public static List<JoinerView> all(ClusterView view) {
        Map<String, JoinerView> byDisk = new LinkedHashMap<>();
        for (NodeView node : view.nodes()) {
            Status status = node.status();
            if (node.membership() == NodeView.Membership.NONE
                    && status != null
                    && status.getCluster().isEmpty()
                    && !node.isDamaged()) {
                byDisk.put(
                        String.valueOf(node.diskId()),
                        new JoinerView(
                                node.name(),
                                String.valueOf(node.diskId()),
                                node.address(),
                                status.getStateLimit()));
            }
        }
        view.joiners().stream()
                .map(JoinerView::of)
                .forEach(each -> byDisk.putIfAbsent(each.diskId, each));
        view.nodes().stream()
                .filter(node -> MemberLookup.seeksAnotherCluster(view, node))
                .forEach(node -> byDisk.remove(node.diskId()));
        return List.copyOf(byDisk.values());
    }

    /**
     * Returns the joiner that runs in place of an unreachable member, under the same node id. Such
     * a joiner shows that the member has lost its disk. Returns null if the member answers, or if
     * no joiner has its id.
     */
    public static @Nullable JoinerView inPlaceOf(NodeView member, ClusterView view) {
        return member.isReachable()
                ? null
                : all(view).stream()
                        .filter(each -> each.id.equals(member.id()))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * Returns whether the node with this disk id is a joiner that has answered raftctl, and has the
     * node id of an unreachable member. A table of nodes then omits the joiner's row and shows only
     * the member's, so that the node id does not appear twice.
     */
    public static boolean standsIn(@Nullable String diskId, ClusterView view) {
        return view.nodes().stream()
                        .anyMatch(
                                node -> node.isReachable() && Objects.equals(node.diskId(), diskId))
                && view.members().stream()
                        .flatMap(member -> Stream.ofNullable(inPlaceOf(member, view)))
                        .anyMatch(each -> each.diskId.equals(diskId));
    }

    /**
     * Returns whether this joiner has the same node id or the same address as the member. If so,
     * the joiner cannot simply be added as a further member.
     */
    public boolean collidesWith(NodeView member) {
        return id.equals(member.id()) || HostPort.same(address, member.address());
    }

    /**
     * Returns the learners that must be removed before this joiner can be added. Such a learner has
     * the joiner's node id or address, but a different data directory, and seems to have stopped
     * running.
     */
    public List<NodeView> supersededLearners(ClusterView view) {
        return view.members().stream()
                .filter(member -> member.isLearner()
                        && !member.isReachable()
                        && !diskId.equals(member.diskId())
                        && collidesWith(member)
                        && (member.progress() == null
                                || !member.progress().reachable()
                                || HostPort.same(address, member.address())))
                .toList();
    }

    /**
     * Returns a message for the operator if this joiner has too little memory for the cluster's
     * data, or else null.
     */
    public @Nullable String sizeProblem(ClusterView view) {
        StateSize size = view.stateSize();
        return size == null
                ? null
                : new Capacity(size.bytes(), size.limit()).problem(id, stateLimit);
    }

    /** Returns whether the status is that of a joiner whose disk has no space for a log. */
    public static boolean hasFullDisk(Status node) {
        return node.getCluster().isEmpty()
                && node.getAlarmsList().contains(AlarmCode.NO_SPACE.word());
    }

    boolean hasFullDisk(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> diskId.equals(node.diskId()))
                .flatMap(node -> Stream.ofNullable(node.status()))
                .anyMatch(JoinerView::hasFullDisk);
    }

    public Step freeDisk() {
        return Step.manual(ManualAction.FREE_DISK, "free disk space on " + id, id);
    }

    public Step addMemory() {
        return Step.manual(
                ManualAction.ADD_MEMORY,
                "restart " + id + " with a larger -Xmx in RAFTD_JAVA_OPTS, or a larger --max-state",
                id);
    }

    /** Returns the joiners that have neither the id nor the address of a member. */
    public static List<JoinerView> newcomers(ClusterView view) {
        return all(view).stream()
                .filter(joiner -> view.members().stream().noneMatch(joiner::collidesWith))
                .toList();
    }
}
