package io.raftd.raft;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which disks are full, that is, have no room for new entries. Every follower reports its own to
 * the leader. A leader whose disk is full hands over to a voter with room. A full follower gets no
 * entries while the others are a quorum, so that it does not fail but waits for room.
 */
public final class DiskSpace {
    private final Raft raft;
    /** Nothing is known of nodes whose version does not report it. */
    private final Map<ReplicaId, Boolean> full = new TreeMap<>();

    DiskSpace(Raft raft) {
        this.raft = raft;
    }

    /** Reports the disk here. */
    public void report(boolean isFull) {
        full.put(raft.self(), isFull);
    }

    /** Another replica reports its disk; null: it does not say. */
    void report(ReplicaId peer, @Nullable Boolean isFull) {
        if (isFull != null) {
            full.put(peer, isFull);
        }
    }

    /** What the others reported to an earlier leader here no longer counts. */
    void forgetOthers() {
        full.keySet().retainAll(List.of(raft.self()));
    }

    boolean isFull(ReplicaId replica) {
        return full.getOrDefault(replica, false);
    }

    boolean hasRoom(ReplicaId replica) {
        return !full.getOrDefault(replica, true);
    }

    /** The peer gets no entries for now: its disk is full, and the others are a quorum. */
    boolean isSpared(ReplicaId peer) {
        return isFull(peer) && isQuorumWithRoom();
    }

    /**
     * The full disks for which this leader cannot take new entries: its own is among them, or the
     * voters that have room and answer are no quorum.
     */
    public List<ReplicaId> blocking() {
        boolean blocked = full.containsValue(true) && (isFull(raft.self()) || !isQuorumWithRoom());
        return blocked ? full.keySet().stream().filter(this::isFull).toList() : List.of();
    }

    /** The voters that have room, and answer this leader, are a quorum. */
    boolean isQuorumWithRoom() {
        return raft.role() instanceof Leader l
                && Majority.reached(raft.configuration(), r -> !isFull(r) && l.isPresent(r));
    }
}
