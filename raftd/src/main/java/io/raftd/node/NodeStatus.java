package io.raftd.node;

import io.raftd.raft.Backlog;
import io.raftd.raft.Configuration;
import io.raftd.raft.Event.RoleName;
import io.raftd.raft.ReplicaId;
import io.raftd.raft.Snapshot;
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
        State state,
        @Nullable UUID cluster,
        Leadership leadership,
        LogPosition log,
        Membership membership,
        Snapshots snapshots,
        MachineStatus machine,
        Alarms alarms,
        PendingWork pending) {

    public @Nullable RoleName role() {
        return leadership.role();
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
     */
    public record Leadership(
            @Nullable RoleName role,
            long term,
            @Nullable ReplicaId votedFor,
            @Nullable ReplicaId leader) {}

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

    /** The newest stored snapshot, and the snapshot being received. Either may be null. */
    public record Snapshots(
            @Nullable Snapshot newest, @Nullable SnapshotProgress incoming) {}

    /**
     * The digest, cluster time and size of the replicated state.
     *
     * @param digest the hash of the state after the entry at {@code digestIndex}
     * @param digestIndex the highest applied multiple of {@value Node#DIGEST_EVERY}
     */
    public record MachineStatus(
            long digest, long digestIndex, long clusterTimeMs, StateSize size) {}

    /**
     * Problems that need an operator.
     *
     * @param full whether the disk has no space for new entries
     * @param diverged whether this node and its leader hold different histories
     * @param hint the next step for the operator, or null
     */
    public record Alarms(
            boolean full, boolean diverged, @Nullable String hint) {}

    /** Where the node stands between birth and removal. */
    public enum State {
        /** Its bootstrap list has not met yet. */
        FORMING,
        /** It has no cluster and waits until one admits it. */
        WAITING,
        /** It belongs to a cluster. */
        MEMBER,
        /** It belongs to a cluster, has lost its log, and does not vote until it has it again. */
        REBUILDING,
        /** The cluster has removed it; its directory says so, and it does nothing any more. */
        REMOVED
    }

    /** firstIndex - 1 <= applied <= commit <= lastIndex; durable <= lastIndex. */
    public record LogPosition(
            long firstIndex,
            long lastIndex,
            long lastTerm,
            long durableIndex,
            long commitIndex,
            long appliedIndex) {}

    /**
     * What a leader knows of another replica.
     *
     * @param lastContactMs since the replica last answered this leader; null when it never has
     * @param recentlyActive it answered within an election timeout
     * @param windowBytes of the entries sent to it and not acknowledged
     * @param installing the snapshot that is being sent to it; null for none
     */
    public record Peer(
            ReplicaId replica,
            long matchIndex,
            @Nullable Long lastContactMs,
            boolean recentlyActive,
            long windowBytes,
            @Nullable SnapshotProgress installing) {}

    /**
     * A snapshot on its way.
     *
     * @param doneBytes so many have arrived
     * @param etaMs how long the others will take; null when that cannot be told
     */
    public record SnapshotProgress(
            Snapshot snapshot, long doneBytes, @Nullable Long etaMs) {}

    /**
     * How much of the heap the replicated state takes.
     *
     * @param bytes see {@link StateMachine#heapBytes}
     * @param maxBytes the smallest limit of all members
     * @param twiceBytes see {@link StateBudget}
     */
    public record StateSize(long bytes, long maxBytes, long twiceBytes) {}

    /**
     * What the node keeps in memory of work that is not done.
     *
     * @param commandBytes of the entries that commands without an answer have become
     * @param reads without an answer
     */
    public record PendingWork(long commandBytes, int reads, Backlog backlog) {
        public static final PendingWork NONE = new PendingWork(0, 0, Backlog.NONE);
    }
}
