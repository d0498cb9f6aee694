package io.raftd.raft;

import io.raftd.raft.model.ReplicaId;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which replicas have no disk space for new entries. Every follower reports the state of its
 * disk to the leader.
 *
 * <p>If the leader's disk is full, the leader transfers leadership to a voter that has space. If a
 * follower's disk is full, the leader stops sending it entries, provided that the voters with free
 * space form a quorum. The follower can then wait for space instead of failing on a write.
 */
public final class DiskSpace {
    private final Raft raft;
    /** Whether each replica's disk is full, as far as it has reported. */
    private final Map<ReplicaId, Boolean> full = new TreeMap<>();

    DiskSpace(Raft raft) {
        this.raft = raft;
    }

    /** Records whether the local disk is full. */
    public void report(boolean isFull) {
        full.put(raft.self(), isFull);
    }

    /** Records whether a peer's disk is full. */
    void report(ReplicaId peer, boolean isFull) {
        full.put(peer, isFull);
    }

    /**
     * Discards the peers' reports. A new leader calls this, because reports from earlier terms are
     * stale.
     */
    void forgetOthers() {
        full.keySet().retainAll(List.of(raft.self()));
    }

    public boolean isFull(ReplicaId replica) {
        return full.getOrDefault(replica, false);
    }

    /**
     * Returns whether the replica has reported free space. A replica that has sent no report counts
     * as having no space.
     */
    boolean hasSpace(ReplicaId replica) {
        return !full.getOrDefault(replica, true);
    }

    /**
     * Returns whether the leader should send no entries to the peer. This is the case if the peer's
     * disk is full and the responsive voters with free space form a quorum.
     */
    boolean isSpared(ReplicaId peer) {
        return isFull(peer) && isQuorumWithSpace();
    }

    /**
     * Returns the replicas whose full disks are blocking writes, or an empty list if writes are not
     * blocked. Writes are blocked if the leader's disk is full. They are also blocked if there is
     * no quorum of responsive voters with free space.
     */
    public List<ReplicaId> blocking() {
        boolean blocked = full.containsValue(true) && (isFull(raft.self()) || !isQuorumWithSpace());
        return blocked ? full.keySet().stream().filter(this::isFull).toList() : List.of();
    }

    /**
     * Returns whether a quorum of voters responds and has free space. Only the leader can know
     * this, so all other replicas return false.
     */
    boolean isQuorumWithSpace() {
        return raft.role() instanceof Leader l
                && Majority.reached(raft.configuration(), r -> !isFull(r) && l.isPresent(r));
    }
}
