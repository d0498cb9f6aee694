package io.raftd.raft;

import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Describes how far the leader has replicated its log to one peer. This is an immutable copy of the
 * leader's state, for use outside the consensus core.
 *
 * @param match the index up to which the peer's log is durable and matches the leader's
 * @param silence the time since the peer last responded, in ns
 * @param active whether the peer has responded within an election timeout
 * @param answered whether the peer has ever responded to this leader
 * @param rebuilding whether the peer has lost its log and cannot vote yet
 * @param windowBytes the size of the entries sent to the peer and not yet acknowledged
 * @param installing the snapshot being sent to the peer, or null
 * @param fromFile whether the peer gets the bytes of that snapshot from an operator's file
 * @param installedBytes how many bytes of the snapshot and its history the peer has received
 */
public record PeerView(
        ReplicaId replica,
        long match,
        long silence,
        boolean active,
        boolean answered,
        boolean rebuilding,
        long windowBytes,
        @Nullable Snapshot installing,
        boolean fromFile,
        long installedBytes,
        Pace pace) {
    static PeerView of(ReplicaId replica, Progress p, long now, boolean active, long patience) {
        Installation i = p.installation();
        return new PeerView(
                replica,
                p.match(),
                now - p.contact(),
                active,
                p.hasAnswered(),
                p.isRebuilding(),
                p.windowBytes(),
                i == null ? null : i.snapshot(),
                p.awaitsFile(),
                i == null ? 0 : i.offset(),
                p.pace(now, patience));
    }
}
