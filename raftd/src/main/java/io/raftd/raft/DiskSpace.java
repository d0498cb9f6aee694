package io.raftd.raft;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which replicas have no disk space for new entries. Every follower reports the state of its
 * disk to the leader.
 *
 * <p>A leader with a full disk transfers leadership to a voter that has space. A follower with a
 * full disk gets no entries, as long as the other voters form a quorum. The follower can then wait
 * for space instead of failing on a write.
 */
public final class DiskSpace {
    private final Raft raft;
    /** The last report of each replica. Nodes of older versions do not report and are absent. */
    private final Map<ReplicaId, Boolean> full = new TreeMap<>();

    DiskSpace(Raft raft) {
        this.raft = raft;
    }

    /** Records whether the local disk is full. */
    public void report(boolean isFull) {
        full.put(raft.self(), isFull);
    }

    /** Records whether a peer's disk is full. Null means that the peer did not say. */
    void report(ReplicaId peer, @Nullable Boolean isFull) {
        if (isFull != null) {
            full.put(peer, isFull);
        }
    }

    /** Discards the peers' reports, which are stale when this replica becomes leader again. */
    void forgetOthers() {
        full.keySet().retainAll(List.of(raft.self()));
    }

    boolean isFull(ReplicaId replica) {
        return full.getOrDefault(replica, false);
    }

    /** Returns whether the replica has reported free space. False if it has not reported. */
    boolean hasRoom(ReplicaId replica) {
        return !full.getOrDefault(replica, true);
    }

    /**
     * Returns whether to withhold entries from the peer, because its disk is full and the other
     * voters form a quorum.
     */
    boolean isSpared(ReplicaId peer) {
        return isFull(peer) && isQuorumWithRoom();
    }

    /**
     * Returns the replicas with full disks if writes are blocked, otherwise an empty list. Writes
     * are blocked if the leader's disk is full, or if the responsive voters with free space do not
     * form a quorum.
     */
    public List<ReplicaId> blocking() {
        boolean blocked = full.containsValue(true) && (isFull(raft.self()) || !isQuorumWithRoom());
        return blocked ? full.keySet().stream().filter(this::isFull).toList() : List.of();
    }

    /**
     * Returns whether this replica is the leader and the responsive voters with free space form a
     * quorum.
     */
    boolean isQuorumWithRoom() {
        return raft.role() instanceof Leader l
                && Majority.reached(raft.configuration(), r -> !isFull(r) && l.isPresent(r));
    }
}
