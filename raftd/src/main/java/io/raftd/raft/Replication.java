package io.raftd.raft;

import io.raftd.raft.Role.Follower;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;

import java.util.List;

/**
 * The follower's side of log replication. It accepts entries and snapshots from the leader and
 * reports how far the logs match. Section numbers refer to the Raft dissertation, mainly 3.5 and
 * 3.6.2.
 */
final class Replication {
    private final Raft raft;

    private final DivergenceDetector divergence;

    private final ChunkQueue chunks;

    Replication(Raft raft) {
        this.raft = raft;
        this.divergence = new DivergenceDetector(raft);
        this.chunks = new ChunkQueue(raft);
    }

    DivergenceDetector divergence() {
        return divergence;
    }

    /**
     * Handles an AppendEntries and returns whether it was accepted.
     *
     * <p>The leader numbers its heartbeats. These round numbers start again in each term, and a
     * reply normally echoes the number. But a reply that rejects a message from an old term carries
     * round 0, because the sender may be the leader of the current term by now. That leader would
     * mistake an echo of its old round for an answer to a current round.
     */
    boolean receive(AppendEntries m) {
        if (m.term() < raft.term()) {
            raft.outbox()
                    .send(new AppendRejected(
                            raft.self(), m.from(), raft.term(), m.prevIndex(), 0, 0, 0));
            return false;
        }
        if (divergence.excludes(m)) {
            return false;
        }
        Follower f = heard(m.from(), m.clusterTimeMs());
        boolean newRound = m.round() > f.round;
        f.round = Math.max(f.round, m.round());
        RaftLog log = raft.log();
        boolean follows = m.prevIndex() <= raft.commit() || log.holds(m.prevIndex(), m.prevTerm());
        if (m.acknowledged() > log.lastIndex() || !follows && m.prevIndex() <= m.acknowledged()) {
            raft.rebuilding().begin(f, m.acknowledged());
        }
        if (!follows) {
            long hint = log.newestOfTermAtMost(m.prevIndex(), m.prevTerm());
            reject(
                    f,
                    new AppendRejected(
                            raft.self(),
                            m.from(),
                            raft.term(),
                            m.prevIndex(),
                            hint,
                            log.term(hint),
                            confirmedRound(f),
                            raft.isRebuilding()));
            return false;
        }
        long before = log.lastIndex();
        List<Entry> entries = hasSpace() ? m.entries() : List.of();
        entries.forEach(this::accept);
        f.verified = Math.max(f.verified, m.prevIndex() + entries.size());
        raft.commitTo(Math.max(raft.commit(), Math.min(m.commit(), f.verified)));
        if (newRound || log.lastIndex() == before || log.durable() >= f.verified) {
            f.owesReply = true;
        }
        return true;
    }

    private void reject(Follower f, AppendRejected rejection) {
        f.rejection = rejection;
        f.repliedAt = raft.now();
        raft.outbox().send(rejection);
    }

    /**
     * Returns whether the entries waiting for the disk are smaller in total than
     * {@link Settings#windowBytes}. Each leader limits its unacknowledged entries to that size, but
     * entries from successive leaders can add up to more. If this method returns false, the
     * follower drops new entries, and the leader resends them later.
     */
    private boolean hasSpace() {
        return raft.log().undurableBytes() < raft.settings().windowBytes();
    }

    private Follower heard(ReplicaId leader, long clusterTimeMs) {
        Follower f = followerOf(leader);
        f.deadline = raft.election().deadline();
        raft.heardLeader(leader, clusterTimeMs);
        return f;
    }

    /**
     * Treats a partly received message from the leader as a heartbeat. While the message is
     * arriving, the follower replies once per heartbeat interval, so that a slow link does not make
     * the leader step down for lack of replies. These replies echo the round number of the last
     * complete heartbeat.
     *
     * <p>If the last reply was a rejection, the follower repeats it. The leader would take an
     * acknowledgement for the answer to its probe, and send its whole window again for each message
     * that is still on its way.
     */
    void receiving(ReplicaId peer) {
        if (raft.role() instanceof Follower f && peer.equals(f.leader())) {
            f.deadline = raft.election().deadline();
            raft.heardLeader(peer, raft.clusterTimeMs());
            if (raft.now() - f.repliedAt < raft.settings().heartbeat()) {
                return;
            }
            if (f.rejection == null) {
                f.owesReply = true;
            } else {
                reject(f, f.rejection);
            }
        }
    }

    /** Makes this replica follow {@code leader} if it does not already, and returns the role. */
    private Follower followerOf(ReplicaId leader) {
        if (raft.role() instanceof Follower f && leader.equals(f.leader())) {
            return f;
        }
        return raft.follow(leader, leader + " leads");
    }

    /**
     * Appends an entry unless the log already has it. A conflicting entry is removed first, with
     * all entries after it. Committed entries must never conflict.
     */
    private void accept(Entry e) {
        RaftLog log = raft.log();
        boolean present = e.index() <= log.lastIndex();
        if (present && (e.index() < log.firstIndex() || log.term(e.index()) == e.term())) {
            return;
        }
        if (!present) {
            log.append(e);
        } else if (e.index() > raft.commit()) {
            raft.outbox().event(new Event.LogTruncated(raft.term(), e.index(), log.lastIndex()));
            log.replaceFrom(e);
            if (raft.configurations().truncate(e.index() - 1)) {
                raft.configurationChanged();
            }
        } else {
            throw new IllegalStateException("committed entry (" + e.index() + ","
                    + log.term(e.index()) + ") conflicts with the leader's " + e);
        }
        if (e.type() == EntryType.CONFIGURATION) {
            raft.configurations().append(e);
            raft.configurationChanged();
        } else if (e.type() == EntryType.NOOP) {
            raft.recorder().learned(e);
        }
    }

    /**
     * Handles a snapshot chunk and returns whether its sender was accepted as leader (5.3). A
     * snapshot whose index is already committed here is simply acknowledged.
     *
     * <p>Chunks are dropped while the current term is not yet durable, because a snapshot on disk
     * must never have a higher term than the replica's own term on disk.
     */
    boolean receive(InstallSnapshot m) {
        if (m.term() < raft.term()) {
            raft.outbox().send(new AppendRejected(raft.self(), m.from(), raft.term(), 0, 0, 0, 0));
            return false;
        }
        if (divergence.excludes(m)) {
            return false;
        }
        Follower f = heard(m.from(), raft.clusterTimeMs());
        if (m.snapshot().index() <= raft.commit()) {
            f.verified = Math.max(f.verified, m.snapshot().index());
            f.owesReply = true;
            chunks.answer(m, m.sent(), true);
        } else if (raft.outbox().isHardStateDurable()) {
            chunks.add(m);
        }
        return true;
    }

    /**
     * Reports to the leader how many bytes of the snapshot are stored. Sends nothing if
     * {@code bytes} is -1, which means that storing failed.
     */
    void staged(long bytes) {
        if (bytes < 0) {
            chunks.clear();
        } else {
            chunks.staged(bytes);
        }
    }

    /**
     * Installs a complete snapshot. If the log contains the snapshot's last entry, the log is kept
     * (Raft paper, figure 13, rule 6). Otherwise the whole log is discarded.
     *
     * @return false if the snapshot is obsolete, because its index is already committed here or
     *     this replica has become the leader
     */
    boolean install(Snapshot snapshot) {
        chunks.clear();
        if (snapshot.index() <= raft.commit() || raft.role() instanceof Leader) {
            return false;
        }
        if (!raft.log().holds(snapshot.index(), snapshot.term())) {
            raft.log().reset(snapshot.point());
            raft.configurations().reset(snapshot.point());
            raft.configurationChanged();
            raft.outbox().reset(snapshot);
        }
        raft.skipTo(snapshot);
        raft.outbox()
                .event(new Event.SnapshotInstalled(raft.term(), snapshot.index(), snapshot.term()));
        if (raft.role() instanceof Follower f) {
            f.verified = Math.max(f.verified, snapshot.index());
            f.owesReply = true;
        }
        return true;
    }

    /**
     * Sends any pending reply and requests to the leader. Runs at the end of each turn of the event
     * loop.
     */
    void flush(Follower f) {
        ReplicaId leader = f.leader();
        if (leader == null) {
            return;
        }
        if (f.owesReply && raft.outbox().isHardStateDurable()) {
            f.owesReply = false;
            f.rejection = null;
            f.repliedAt = raft.now();
            long match = Math.min(f.verified, raft.log().durable());
            boolean full = raft.diskSpace().isFull(raft.self());
            raft.outbox()
                    .send(new AppendReply(
                            raft.self(),
                            leader,
                            raft.term(),
                            match,
                            confirmedRound(f),
                            full,
                            raft.priorities().own()));
        }
        raft.rebuilding().flush(f, leader);
        if (f.mustAsk(raft.now())) {
            long context = f.ask(raft.now() + raft.settings().heartbeat());
            raft.outbox()
                    .send(new Message.ReadIndexRequest(raft.self(), leader, raft.term(), context));
        }
    }

    /**
     * Returns the heartbeat round to echo in a reply. The leader uses the echo to confirm its
     * leadership for reads. A replica that is rebuilding a lost log returns 0, which confirms
     * nothing. Such a replica may have forgotten that a newer leader exists.
     */
    private long confirmedRound(Follower f) {
        return raft.isRebuilding() ? 0 : f.round;
    }
}
