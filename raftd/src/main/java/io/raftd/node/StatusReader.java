package io.raftd.node;

import io.raftd.names.MemberState;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.NodeStatus.PendingWork;
import io.raftd.node.NodeStatus.StateSize;
import io.raftd.node.autopilot.Task;
import io.raftd.node.port.DiskCapacity;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects a {@link NodeStatus} from the parts of a node. It changes none of them. */
final class StatusReader {
    private final ReplicaId self;
    private final NodeOptions options;
    private final DiskWatch disk;
    private final EntryWatch entry;

    StatusReader(ReplicaId self, NodeOptions options, DiskWatch disk) {
        this.disk = disk;
        this.self = self;
        this.options = options;
        entry = new EntryWatch(options.settings().patience());
    }

    NodeStatus withoutCluster(JoiningState joining, int priority) {
        return new NodeStatus(
                self,
                options.address(),
                joining.state(),
                null,
                new NodeStatus.Leadership(null, joining.term(), null, null, priority),
                new LogPosition(0, 0, 0, 0, 0, 0),
                new NodeStatus.Membership(0, null, List.of(), Map.of(self, options.capabilities())),
                NodeStatus.Snapshots.NONE,
                new NodeStatus.MachineStatus(
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        new StateSize(
                                0,
                                options.state().maxBytes(),
                                options.state().twiceBytes(),
                                false,
                                "",
                                DiskCapacity.UNLIMITED,
                                DiskCapacity.UNLIMITED)),
                new NodeStatus.Alarms(
                        joining.isDiskFull(),
                        false,
                        disk.stalledMs(),
                        disk.fsyncTime(),
                        DiskCapacity.UNKNOWN,
                        LostFiles.NONE,
                        joining.hint()),
                PendingWork.NONE,
                lifecycle(List.of(), joining.defect(), null));
    }

    NodeStatus inCluster(Cluster c, int priority, boolean removed) {
        Raft raft = c.raft;
        List<NodeStatus.Peer> peers = new ArrayList<>();
        raft.peers().forEach(p -> peers.add(peer(p, c.snapshots)));
        return new NodeStatus(
                self,
                options.address(),
                removed ? MemberState.REMOVED : state(raft),
                c.id,
                new NodeStatus.Leadership(
                        raft.roleName(), raft.term(), raft.vote(), raft.leader(), priority),
                new LogPosition(
                        raft.firstIndex(),
                        raft.lastIndex(),
                        raft.lastTerm(),
                        raft.durableIndex(),
                        raft.commit(),
                        c.machine.applied()),
                new NodeStatus.Membership(
                        raft.configurationIndex(),
                        raft.configuration(),
                        peers,
                        c.capabilities.known()),
                c.snapshots.status(),
                new NodeStatus.MachineStatus(
                        c.machine.slices(),
                        entry.busyMs(c.machine.unfinishedIndex(), disk.now()),
                        c.machine.recordedDigest(),
                        c.machine.digestIndex(),
                        c.machine.appliedDigest(),
                        raft.clusterTimeMs(),
                        c.limit.size()),
                new NodeStatus.Alarms(
                        c.pressure.isFull(),
                        raft.hasDiverged(),
                        disk.stalledMs(),
                        disk.fsyncTime(),
                        c.health.capacity(raft.self()),
                        c.repair.status(),
                        null),
                new PendingWork(c.requests.bytes(), c.requests.reads(), raft.backlog()),
                lifecycle(c.autopilot.tasks(), "", c.address.unrecorded()));
    }

    private NodeStatus.Lifecycle lifecycle(
            List<Task> tasks, String damage, @Nullable String unrecorded) {
        return new NodeStatus.Lifecycle(
                options.bootstrap(), options.autopilot(), tasks, damage, unrecorded);
    }

    private static MemberState state(Raft raft) {
        return raft.isRebuilding() ? MemberState.REBUILDING : MemberState.MEMBER;
    }

    private static NodeStatus.Peer peer(PeerView p, SnapshotCoordinator snapshots) {
        return new NodeStatus.Peer(
                p.replica(),
                p.match(),
                p.answered() ? (Long) (p.silence() / 1_000_000) : null,
                p.active(),
                p.windowBytes(),
                snapshots.progress(p),
                p.pace());
    }
}
