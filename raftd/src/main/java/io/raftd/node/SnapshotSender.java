package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.node.port.Ports;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.Worker;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the chunks that the leader sends to its peers: those of a snapshot's file, and then the
 * tail of its history, newest first.
 */
final class SnapshotSender {
    private final SnapshotStore snapshots;
    private final Worker worker;
    private final Raft raft;
    private final SnapshotDamage damage;

    /** The reads that wait until a damaged snapshot is replaced. */
    private final List<Ready.ChunkRead> postponed = new ArrayList<>();

    /** For each peer, the snapshot from which it last got a chunk. */
    private final Map<ReplicaId, Snapshot> sent = new HashMap<>();

    /** For each peer, the snapshot of which it got the end since it last began. */
    private final Map<ReplicaId, Snapshot> sentWhole = new HashMap<>();

    /** For each peer, the size of the history that follows that snapshot. */
    private final Map<ReplicaId, Long> historyBytes = new HashMap<>();

    /** The number of chunks that are being read, or wait for the thread. */
    private int reading;

    SnapshotSender(Ports ports, Raft raft, SnapshotDamage damage) {
        this.damage = damage;
        snapshots = ports.snapshots();
        worker = ports.worker(ports.background());
        this.raft = raft;
    }

    /** Returns the progress of the transfer to a peer, or null if there is none. */
    NodeStatus.@Nullable SnapshotProgress progress(PeerView peer) {
        Snapshot snapshot = peer.installing();
        if (snapshot == null) {
            return null;
        }
        long history = peer.fromFile() ? 0 : historyBytes.getOrDefault(peer.replica(), 0L);
        long total = snapshot.bytes() + history;
        return new NodeStatus.SnapshotProgress(
                snapshot, Math.min(total, peer.installedBytes()), total, null);
    }

    /** Returns whether a transfer waits for the thread that works on this node's snapshots. */
    boolean isWaiting() {
        return reading > 0 || !postponed.isEmpty();
    }

    /**
     * Reads a chunk. A peer that asks for offset 0 after the last chunk may have found the snapshot
     * corrupt. In that case the local copy is verified first, so that a corrupt file is not resent
     * forever.
     */
    void read(Ready.ChunkRead wanted) {
        Snapshot snapshot = wanted.snapshot();
        if (damage.covers(snapshot)) {
            postponed.add(wanted);
            return;
        }
        boolean same = snapshot.equals(sent.put(wanted.peer(), snapshot));
        if (!same && snapshot.isFollowedByHistory()) {
            worker.run(
                    () -> snapshots.historyBytes(snapshot),
                    bytes -> historyBytes.put(wanted.peer(), bytes),
                    _ -> historyBytes.remove(wanted.peer()));
        }
        reading++;
        if (wanted.offset() >= snapshot.bytes()) {
            readHistory(wanted);
            return;
        }
        boolean again = wanted.offset() == 0 && sentWhole.remove(wanted.peer(), snapshot);
        if (wanted.offset() + wanted.maxBytes() >= snapshot.bytes()) {
            sentWhole.put(wanted.peer(), snapshot);
        }
        worker.run(
                () -> {
                    if (again) {
                        snapshots.verify(snapshot);
                    }
                    return snapshots.read(snapshot, wanted.offset(), wanted.maxBytes());
                },
                read -> deliver(wanted, read),
                failure -> {
                    failed(snapshot, failure);
                    deliver(wanted, null);
                });
    }

    private void deliver(Ready.ChunkRead wanted, byte @Nullable [] bytes) {
        reading--;
        raft.chunkRead(wanted, bytes);
    }

    /** Notes that a snapshot cannot be read. An older one may just have been deleted. */
    void failed(Snapshot snapshot, IOException failure) {
        if (snapshot.equals(raft.snapshot())) {
            damage.found(snapshot, FileProblem.reason(failure));
        }
    }

    /** Restarts the transfers that have waited for a sound snapshot, if there is one. */
    void resume() {
        if (!postponed.isEmpty() && !damage.covers(raft.snapshot())) {
            postponed.forEach(wanted -> raft.chunkRead(wanted, null));
            postponed.clear();
        }
    }

    /** A history that cannot be read ends there, and the snapshot is as good without it. */
    private void readHistory(Ready.ChunkRead wanted) {
        Snapshot snapshot = wanted.snapshot();
        worker.run(
                () -> snapshots.readHistory(
                        snapshot, wanted.offset() - snapshot.bytes(), wanted.maxBytes()),
                read -> deliver(wanted, read),
                _ -> deliver(wanted, new byte[0]));
    }
}
