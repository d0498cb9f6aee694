package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.node.port.Ports;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.Worker;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the chunks that the leader sends to its peers: those of a snapshot's file, and then its
 * history, newest first. The history must not keep a peer from catching up, so it ends early if it
 * takes long, or if the log grows so much meanwhile that the snapshot could become obsolete.
 */
final class SnapshotSender {
    /** For how long a peer is sent history, in ns. */
    static final long HISTORY_TIME = 30_000_000_000L;

    /** The history ends once this part of the entries between two snapshots has been applied. */
    private static final int PARTS = 4;

    private final SnapshotStore snapshots;
    private final Worker worker;
    private final Raft raft;
    private final SnapshotPolicy policy;
    private final SnapshotDamage damage;

    /** The reads that wait until a damaged snapshot is replaced. */
    private final List<Ready.ChunkRead> postponed = new ArrayList<>();

    /** For each peer, the snapshot from which it last got a chunk. */
    private final Map<ReplicaId, Snapshot> sent = new HashMap<>();

    private final Map<ReplicaId, Moment> historyBegun = new HashMap<>();
    private long entries;
    private long bytes;

    private record Moment(long time, long entries, long bytes) {}

    SnapshotSender(Ports ports, Raft raft, SnapshotPolicy policy, SnapshotDamage damage) {
        this.damage = damage;
        snapshots = ports.snapshots();
        worker = ports.worker(ports.background());
        this.raft = raft;
        this.policy = policy;
    }

    void applied(Entry e) {
        entries++;
        bytes += e.length();
    }

    /**
     * Reads a chunk. A peer that asks for offset 0 again may have found the snapshot corrupt. In
     * that case the local copy is verified first, so that a corrupt file is not resent forever.
     */
    void read(Ready.ChunkRead wanted, long now) {
        Snapshot snapshot = wanted.snapshot();
        if (damage.covers(snapshot)) {
            postponed.add(wanted);
            return;
        }
        boolean same = snapshot.equals(sent.put(wanted.peer(), snapshot));
        if (!same || wanted.offset() < snapshot.bytes()) {
            historyBegun.remove(wanted.peer());
        }
        if (wanted.offset() >= snapshot.bytes()) {
            readHistory(wanted, now);
            return;
        }
        boolean again = same && wanted.offset() == 0;
        worker.run(
                () -> {
                    if (again) {
                        snapshots.verify(snapshot);
                    }
                    return snapshots.read(snapshot, wanted.offset(), wanted.maxBytes());
                },
                read -> raft.chunkRead(wanted, read),
                failure -> {
                    failed(snapshot, failure);
                    raft.chunkRead(wanted, null);
                });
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
    private void readHistory(Ready.ChunkRead wanted, long now) {
        Snapshot snapshot = wanted.snapshot();
        Moment begun = historyBegun.computeIfAbsent(
                wanted.peer(), peer -> new Moment(now, entries, bytes));
        boolean late = now - begun.time > HISTORY_TIME
                || policy.isDue(
                        PARTS * (entries - begun.entries),
                        PARTS * (bytes - begun.bytes),
                        snapshot.bytes());
        worker.run(
                () -> late
                        ? new byte[0]
                        : snapshots.readHistory(
                                snapshot, wanted.offset() - snapshot.bytes(), wanted.maxBytes()),
                read -> raft.chunkRead(wanted, read),
                failure -> raft.chunkRead(wanted, new byte[0]));
    }
}
