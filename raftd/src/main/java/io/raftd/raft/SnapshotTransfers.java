package io.raftd.raft;

import io.raftd.raft.Progress.Installation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of InstallSnapshot (dissertation chapter 5): which peer is sent which snapshot,
 * and which entries the log keeps for those that come after it.
 */
final class SnapshotTransfers {
    /** Entries are kept for a slow peer up to so many windows, or so many snapshots. */
    private static final int WINDOWS = 8;

    private static final int SNAPSHOTS = 2;

    private final Raft raft;
    private final Leader leader;
    private final Map<ReplicaId, Progress> peers;

    SnapshotTransfers(Raft raft, Leader leader, Map<ReplicaId, Progress> peers) {
        this.raft = raft;
        this.leader = leader;
        this.peers = peers;
    }

    /** The entries that the peer lacks are no longer here: it is sent the snapshot instead. */
    void install(ReplicaId peer, Progress p) {
        Snapshot newest = raft.snapshot();
        Installation i = p.installation();
        if ((i == null || isOutdated(i)) && newest != null && leader.isActive(p)) {
            p.install(new Installation(newest, false));
            ask(peer, newest);
        }
    }

    /** An operator wants the peer to have the newest snapshot, and all that is in it, now. */
    SnapshotSendOutcome sendSnapshot(ReplicaId peer) {
        Progress p = peers.get(peer);
        Snapshot snapshot = raft.snapshot();
        if (p == null) {
            return SnapshotSendOutcome.NO_PEER;
        } else if (snapshot == null) {
            return SnapshotSendOutcome.NO_SNAPSHOT;
        } else if (p.match() >= snapshot.index()) {
            return SnapshotSendOutcome.UNCHANGED;
        } else if (!leader.isActive(p)) {
            return SnapshotSendOutcome.SILENT;
        }
        if (p.installation() == null) {
            p.install(new Installation(snapshot, true));
            if (raft.outbox().isHardStateDurable()) {
                ask(peer, snapshot);
            }
        }
        return SnapshotSendOutcome.UNDER_WAY;
    }

    /** Ends the transfer to a peer that can go on from the log. */
    void settle(Progress p) {
        Installation i = p.installation();
        if (i != null && i.isOver(p.match(), p.next() >= raft.log().firstIndex())) {
            p.install(null);
        }
    }

    /** The peer has acknowledged something; {@code i} was under way to it before. */
    void told(ReplicaId peer, Progress p, @Nullable Installation i) {
        if (i != null && p.installation() == null && p.match() >= i.snapshot().index()) {
            Snapshot sent = i.snapshot();
            raft.outbox()
                    .event(new Event.SnapshotSent(raft.term(), peer, sent.index(), sent.term()));
        }
    }

    /**
     * With each heartbeat: asks again when nothing moves. The transfer to a silent peer can go on
     * when it comes back, unless the log has been compacted meanwhile.
     */
    void tick(ReplicaId peer, Progress p) {
        Installation i = p.installation();
        if (i != null && !leader.isActive(p) && isOutdated(i)) {
            p.install(null);
        } else if (i != null && i.isStuck() && raft.outbox().isHardStateDurable()) {
            ask(peer, i.snapshot());
        }
    }

    /** The log no longer reaches back to the end of that snapshot. */
    private boolean isOutdated(Installation i) {
        return i.snapshot().index() + 1 < raft.log().firstIndex();
    }

    private void ask(ReplicaId peer, Snapshot snapshot) {
        send(peer, snapshot, 0, new byte[0]);
    }

    private void send(ReplicaId peer, Snapshot snapshot, long offset, byte[] bytes) {
        raft.outbox()
                .send(new Message.InstallSnapshot(
                        raft.self(), peer, raft.term(), snapshot, offset, bytes));
    }

    /** The peer says how much of a snapshot it has. */
    boolean installing(Message.InstallReply m) {
        Progress p = peers.get(m.from());
        if (p == null) {
            return false;
        }
        p.heard(raft.now());
        Installation i = p.installation();
        if (i == null
                || i.snapshot().index() != m.index()
                || i.snapshot().term() != m.snapshotTerm()) {
            return false;
        }
        if (i.reached(m.offset())) {
            raft.outbox()
                    .read(new Ready.ChunkRead(
                            m.from(), i.snapshot(), m.offset(), raft.settings().chunkBytes()));
        }
        return true;
    }

    /** Null: what was to be sent is gone; then the newest snapshot is, from its beginning. */
    void chunkRead(Ready.ChunkRead wanted, byte @Nullable [] bytes) {
        Progress p = peers.get(wanted.peer());
        Installation i = p == null ? null : p.installation();
        if (p == null || i == null || !i.snapshot().equals(wanted.snapshot())) {
            return;
        }
        i.read();
        if (bytes == null) {
            p.install(null);
        } else if (i.offset() == wanted.offset()) {
            send(wanted.peer(), wanted.snapshot(), wanted.offset(), bytes);
        }
    }

    List<Snapshot> inUse() {
        List<Snapshot> used = new ArrayList<>();
        for (Progress p : peers.values()) {
            Installation i = p.installation();
            if (i != null) {
                used.add(i.snapshot());
            }
        }
        return used;
    }

    /**
     * The first index that some peer will still be sent from the log. Only a peer that answers is
     * waited for: the log of a leader does not grow for a dead one. And only while what it lacks is
     * not much more than a snapshot, which would otherwise be the shorter way.
     */
    long oldestNeeded() {
        Snapshot newest = raft.snapshot();
        long most = Math.max(
                (long) WINDOWS * raft.settings().windowBytes(),
                newest == null ? 0 : SNAPSHOTS * newest.bytes());
        long oldest = Long.MAX_VALUE;
        for (Progress p : peers.values()) {
            Installation i = p.installation();
            long next = 1 + (i == null ? p.match() : i.snapshot().index());
            if (p.hasAnswered() && leader.isActive(p) && raft.log().bytesFrom(next) <= most) {
                oldest = Math.min(oldest, next);
            }
        }
        return oldest;
    }
}
