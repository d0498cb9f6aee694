package io.raftd.node;

import io.raftd.names.MemberState;
import io.raftd.names.TransferResult;
import io.raftd.node.autopilot.Task;
import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.SnapshotWork;
import io.raftd.raft.Backlog;
import io.raftd.raft.Pace;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.text.Advice;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An immutable view of a node at the end of a turn (one iteration of its event loop). Indexes and
 * terms are 0 while the node has no cluster.
 *
 * @param address where other nodes reach this node
 * @param cluster the cluster id, or null while the node has no cluster
 */
public record NodeStatus(
        ReplicaId self,
        String address,
        MemberState state,
        @Nullable UUID cluster,
        Leadership leadership,
        LogPosition log,
        Membership membership,
        Snapshots snapshots,
        MachineStatus machine,
        Alarms alarms,
        PendingWork pending,
        Lifecycle lifecycle) {

    public @Nullable RoleName role() {
        return leadership.role();
    }

    /** See {@link Lifecycle#unrecordedAddress}. */
    public boolean isAtUnrecordedAddress() {
        return lifecycle.unrecordedAddress() != null;
    }

    public long term() {
        return leadership.term();
    }

    public @Nullable ReplicaId leader() {
        return leadership.leader();
    }

    /**
     * The node's role, vote and leader in the current term.
     *
     * @param role null while the node has no cluster
     * @param priority the node's leader priority
     */
    public record Leadership(
            @Nullable RoleName role,
            long term,
            @Nullable ReplicaId votedFor,
            @Nullable ReplicaId leader,
            int priority) {}

    /**
     * The members of the cluster, as this node knows them.
     *
     * @param index the log index of the current configuration
     * @param configuration the current configuration, or null if none is known
     * @param peers the replication progress of the other members; empty unless this node leads
     * @param capabilities the capabilities of this node and of each member that has completed a
     *     handshake since this node started
     */
    public record Membership(
            long index,
            @Nullable Configuration configuration,
            List<Peer> peers,
            Map<ReplicaId, PeerCapabilities> capabilities) {}

    /**
     * What the node does by itself when it, or another, starts without its data.
     *
     * @param bootstrap the nodes with which it would found a cluster
     * @param tasks what its autopilot does for other nodes; empty unless this node leads
     * @param damage the first defect of its files while it waits for a rebuild, or else ""
     * @param unrecordedAddress the node's address if the cluster has recorded another, and the node
     *     has had no leader since its start; or else null. Such a node has either moved, or runs on
     *     a copy of a member's directory, so it must not lead clients to the other members' data.
     */
    public record Lifecycle(
            List<NodeOptions.Listed> bootstrap,
            boolean autopilot,
            List<Task> tasks,
            String damage,
            @Nullable String unrecordedAddress) {
        public static final Lifecycle MANUAL = new Lifecycle(List.of(), false, List.of(), "", null);
    }

    /**
     * The newest stored snapshot, and the snapshot being received. Either may be null.
     *
     * @param work the pass over a snapshot file that is in progress, or null
     * @param holdsUpPeers whether a transfer to a peer waits for that pass
     * @param report what has become of the latest transfer to this process, or null if it had none
     * @param damage the text of the alarm for a damaged snapshot, or an empty string
     * @param obstacle why receiving a snapshot keeps failing, or an empty string
     */
    public record Snapshots(
            @Nullable Snapshot newest,
            @Nullable SnapshotProgress incoming,
            @Nullable SnapshotWork work,
            boolean holdsUpPeers,
            @Nullable TransferReport report,
            String damage,
            String obstacle) {
        public static final Snapshots NONE = new Snapshots(null, null, null, false, null, "", "");
    }

    /**
     * A node's account of a snapshot that a leader has begun to send to it.
     *
     * @param result how the transfer has ended, or null while it is under way
     * @param pass the node's own work that the transfer waits for, or null
     * @param restarts how often this process has had to begin a transfer again
     */
    public record TransferReport(
            long index,
            @Nullable TransferResult result,
            @Nullable SnapshotWork pass,
            int restarts) {}

    /**
     * A summary of the replicated state.
     *
     * @param digest the hash of the state after the entry at {@code digestIndex}
     * @param digestIndex the highest applied index that is a multiple of {@value Node#DIGEST_EVERY}
     * @param appliedDigest the same hash at the applied index, or 0 if it is unknown
     * @param clusterTimeMs the cluster time. Leaders use this clock for the timestamps of log
     *     entries.
     * @param slices a count that rises while a large entry is being applied
     * @param busyMs how long the node has worked on that entry, or 0 unless that is too long
     */
    public record MachineStatus(
            long slices,
            long busyMs,
            long digest,
            long digestIndex,
            long appliedDigest,
            long clusterTimeMs,
            StateSize size) {}

    /**
     * Problems that need an operator.
     *
     * @param full whether the disk has no space for new entries
     * @param diverged whether this node and its leader hold different histories
     * @param diskStalledMs how long the disk has been taking, or 0 unless that is too long
     * @param fsyncTime how long an fsync takes, in ns, or 0 if that is unknown
     * @param hint the next step for the operator, or null
     */
    public record Alarms(
            boolean full,
            boolean diverged,
            long diskStalledMs,
            long fsyncTime,
            DiskCapacity capacity,
            LostFiles lostFiles,
            @Nullable Advice hint) {}

    /**
     * The extent of the log. Invariants: {@code firstIndex - 1 <= appliedIndex <= commitIndex <=
     * lastIndex} and {@code durableIndex <= lastIndex}.
     */
    public record LogPosition(
            long firstIndex,
            long lastIndex,
            long lastTerm,
            long durableIndex,
            long commitIndex,
            long appliedIndex) {}

    /**
     * The leader's view of another replica.
     *
     * @param lastContactMs the time since the replica last answered this leader, or null if it
     *     never has
     * @param recentlyActive whether the replica answered within an election timeout
     * @param windowBytes the size of the entries that were sent but not yet acknowledged
     * @param installing the snapshot being sent to the replica, or null
     */
    public record Peer(
            ReplicaId replica,
            long matchIndex,
            @Nullable Long lastContactMs,
            boolean recentlyActive,
            long windowBytes,
            @Nullable SnapshotProgress installing,
            Pace pace) {}

    /**
     * The progress of a snapshot transfer.
     *
     * @param doneBytes the number of bytes that have arrived
     * @param totalBytes the size of the file and its history, which only the sender knows in
     *     advance
     * @param etaMs the estimated remaining time, or null if unknown
     */
    public record SnapshotProgress(
            Snapshot snapshot,
            long doneBytes,
            long totalBytes,
            @Nullable Long etaMs) {}

    /**
     * The heap usage and limits of the replicated state.
     *
     * @param bytes the estimated current size
     * @param maxBytes the lowest limit that a member has for its heap
     * @param twiceBytes the largest size at which two copies of the state fit into this node's heap
     * @param full whether less than 1 % is left of what the state may grow to
     * @param limitedBy the member whose limit applies, or "" unless others allow more
     * @param diskBytes the limit that the members' disks set
     * @param restoreBytes the size of the largest snapshot that those disks let a restore bring
     */
    public record StateSize(
            long bytes,
            long maxBytes,
            long twiceBytes,
            boolean full,
            String limitedBy,
            long diskBytes,
            long restoreBytes) {}

    /**
     * Unfinished work that the node holds in memory.
     *
     * @param commandBytes the total size of the unanswered commands, measured as log entries
     * @param reads the number of unanswered reads
     */
    public record PendingWork(long commandBytes, int reads, Backlog backlog) {
        public static final PendingWork NONE = new PendingWork(0, 0, Backlog.NONE);
    }
}
