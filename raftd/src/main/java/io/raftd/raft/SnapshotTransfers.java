package io.raftd.raft;

import static java.util.Objects.requireNonNull;

import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of InstallSnapshot (Raft dissertation, chapter 5). It sends snapshots to peers
 * in chunks, and decides which log entries must be kept for peers that are catching up.
 */
final class SnapshotTransfers {
    /**
     * A limit on a peer's lag, as a multiple of {@link Settings#windowBytes}. While a peer's lag is
     * within the limit, compaction keeps the entries that the peer needs.
     */
    private static final int MAX_LAG_WINDOWS = 8;

    /** A second limit on the lag, as a multiple of the snapshot size. The larger limit applies. */
    private static final int MAX_LAG_SNAPSHOTS = 2;

    private final Raft raft;
    private final Leader leader;
    private final Map<ReplicaId, Progress> peers;

    /** The commit index, and since when later entries have waited for it to rise, in ns. */
    private long seenCommit;

    private long waitingSince;
    private boolean waitedInVain;

    SnapshotTransfers(Raft raft, Leader leader, Map<ReplicaId, Progress> peers) {
        this.raft = raft;
        this.leader = leader;
        this.peers = peers;
    }

    /**
     * Starts sending the newest snapshot to a responsive peer whose next entry has been compacted
     * away. If a transfer is already in progress, it continues, unless {@link #isOutdated} reports
     * that its snapshot is too old.
     */
    void install(ReplicaId peer, Progress p) {
        Snapshot newest = raft.snapshot();
        Installation i = p.installation();
        if ((i == null || isOutdated(i)) && newest != null && leader.isActive(p)) {
            p.install(new Installation(newest, false));
            ask(peer, newest, 0);
        }
    }

    /** Starts sending the newest snapshot to a peer at an operator's request. */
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
                ask(peer, snapshot, 0);
            }
        }
        return SnapshotSendOutcome.IN_PROGRESS;
    }

    /** Keeps the installation of a file alive. Returns false for a non-member. */
    boolean offered(Message.SnapshotOffer m) {
        Progress p = peers.get(m.from());
        if (p != null && installsFile(p, m.snapshot())) {
            requireNonNull(p.installation()).renew(raft.now() + raft.settings().electionTimeout());
        }
        return p != null;
    }

    private static boolean installsFile(Progress p, Snapshot file) {
        Installation i = p.installation();
        return i != null && i.isFromFile() && i.snapshot().equals(file);
    }

    /** See {@link Raft#couldUseFile}. A forced install must bring the leader's own state. */
    boolean couldUseFile(ReplicaId peer, Snapshot file) {
        Progress p = peers.get(peer);
        return p != null
                && p.match() < file.index()
                && p.barrier() == Long.MAX_VALUE
                && !installsFile(p, file);
    }

    /** See {@link Raft#confirmFile}. */
    void confirmFile(ReplicaId peer, Snapshot file, long patience) {
        Progress p = peers.get(peer);
        if (p != null && installsFile(p, file)) {
            requireNonNull(p.installation()).renew(raft.now() + patience);
        } else if (p != null && couldUseFile(peer, file)) {
            p.install(Installation.ofFile(file, raft.now() + patience));
            ask(peer, file, 0);
        }
    }

    /** Returns whether writes can commit although the peers that await a file get no entries. */
    boolean isQuorumWithoutFiles() {
        return !waitedInVain
                && Majority.reached(raft.configuration(), voter -> {
                    Progress p = peers.get(voter);
                    return leader.isPresent(voter)
                            && !raft.diskSpace().isFull(voter)
                            && (p == null || !p.awaitsFile());
                });
    }

    /**
     * Notices that the others answer but commit nothing, as with a hung disk or a voter far behind.
     * The peers with files then get entries until the last upload ends.
     */
    private void watchCommits() {
        boolean uploads = peers.values().stream().anyMatch(Progress::awaitsFile);
        if (!uploads
                || raft.commit() != seenCommit
                || raft.commit() == raft.log().lastIndex()) {
            seenCommit = raft.commit();
            waitingSince = raft.now();
        }
        waitedInVain = uploads
                && (waitedInVain || raft.now() - waitingSince >= raft.settings().electionTimeout());
    }

    /** See {@link Raft#forceSnapshot}. */
    @Nullable
    ForcedInstall force(ReplicaId peer, long barrier) {
        Progress p = peers.get(peer);
        ForcedInstall last = p == null ? null : p.forced();
        Snapshot installed = last == null ? null : last.installed();
        if (installed != null && barrier > 0 && installed.index() >= barrier) {
            return last;
        }
        if (p == null || !leader.isActive(p)) {
            return null;
        }
        long deadline = raft.now() + ForcedInstall.DURATION;
        if (last != null && installed == null) {
            p.force(new ForcedInstall(last.barrier(), last.priorDigest(), deadline, null));
        } else {
            p.force(new ForcedInstall(raft.log().lastIndex() + 1, 0, deadline, null));
            raft.append(leader, EntryType.NOOP, ForcedInstall.barrierPayload());
        }
        return p.forced();
    }

    /** See {@link Raft#barrierApplied}. */
    void barrierApplied(long barrier, long priorDigest) {
        for (Progress p : peers.values()) {
            ForcedInstall forced = p.forced();
            if (forced != null && p.barrier() == barrier) {
                p.force(new ForcedInstall(barrier, priorDigest, forced.deadline(), null));
            }
        }
    }

    /** See {@link Raft#snapshotOwed}. */
    long owed() {
        Snapshot newest = raft.snapshot();
        long covered = newest == null ? 0 : newest.index();
        long owed = 0;
        for (Progress p : peers.values()) {
            if (p.barrier() > covered && p.barrier() < Long.MAX_VALUE) {
                owed = Math.max(owed, p.barrier());
            }
        }
        return owed;
    }

    /** Lets a forced install lapse, or starts its transfer once a snapshot includes the barrier. */
    private void tickForced(Progress p) {
        ForcedInstall forced = p.forced();
        Snapshot newest = raft.snapshot();
        if (forced == null || forced.installed() != null) {
            return;
        }
        if (raft.now() - forced.deadline() >= 0) {
            p.force(null);
            settle(p);
        } else if (newest != null && newest.index() >= forced.barrier() && !isForced(p)) {
            p.install(new Installation(newest, false));
        }
    }

    private static boolean isForced(Progress p) {
        Installation i = p.installation();
        return i != null && i.snapshot().index() >= p.barrier();
    }

    /** Ends the peer's transfer if it is no longer needed. */
    void settle(Progress p) {
        Installation i = p.installation();
        if (i != null
                && !isForced(p)
                && i.isOver(p.match(), p.next() >= raft.log().firstIndex())) {
            p.install(null);
        }
    }

    /** Emits an event if the peer's latest acknowledgement completed the transfer {@code i}. */
    void reportIfSent(ReplicaId peer, Progress p, @Nullable Installation i) {
        if (i != null
                && !i.isFromFile()
                && p.installation() == null
                && p.match() >= i.snapshot().index()
                && i.next() >= i.snapshot().bytes()) {
            report(peer, i.snapshot());
        }
    }

    private void report(ReplicaId peer, Snapshot sent) {
        raft.outbox()
                .event(new Event.SnapshotSent(
                        raft.term(), peer, sent.index(), sent.term(), sent.bytes()));
    }

    /**
     * Retries a stuck transfer, once per heartbeat. A transfer is dropped if the peer is
     * unresponsive and {@link #isOutdated} reports that the snapshot is too old. Any other transfer
     * is kept, so that it can resume later.
     */
    void tick(ReplicaId peer, Progress p) {
        tickForced(p);
        watchCommits();
        Installation i = p.installation();
        if (i != null && i.hasLapsed(raft.now())) {
            p.install(null);
            return;
        }
        if (i != null && !leader.isActive(p) && isOutdated(i)) {
            p.install(null);
        } else if (i != null && i.isStuck() && raft.outbox().isHardStateDurable()) {
            ask(peer, i.snapshot(), i.next());
        }
    }

    /** Returns whether the entry that follows the transfer's snapshot has been compacted away. */
    private boolean isOutdated(Installation i) {
        return i.snapshot().index() + 1 < raft.log().firstIndex();
    }

    /**
     * Sends an empty chunk, which asks how many bytes the peer already has. For a file, it lies at
     * the end, so that the peer installs the file without a history as soon as it is whole.
     */
    private void ask(ReplicaId peer, Snapshot snapshot, long sent) {
        boolean file = requireNonNull(peers.get(peer)).awaitsFile();
        send(peer, snapshot, file ? Math.max(snapshot.bytes(), sent) : 0, new byte[0], sent);
    }

    private void send(ReplicaId peer, Snapshot snapshot, long offset, byte[] bytes, long sent) {
        ForcedInstall forced = requireNonNull(peers.get(peer)).forced();
        long priorDigest = forced == null ? 0 : forced.priorDigest();
        raft.outbox()
                .send(new Message.InstallSnapshot(
                        raft.self(),
                        peer,
                        raft.term(),
                        snapshot,
                        offset,
                        bytes,
                        sent,
                        priorDigest));
    }

    /**
     * Handles a peer's progress report by reading the next chunk. Returns false if the report is
     * stale.
     */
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
        if (!m.complete()) {
            i.reached(m.offset(), m.sent());
            p.transferred(i.offset());
            readNext(m.from(), i);
        } else if (isForced(p)) {
            p.force(new ForcedInstall(p.barrier(), 0, raft.now(), i.snapshot()));
            p.install(null);
            report(m.from(), i.snapshot());
        }
        return true;
    }

    private void readNext(ReplicaId peer, Installation i) {
        if (i.beginRead(raft.settings().windowBytes())) {
            raft.outbox()
                    .read(new Ready.ChunkRead(
                            peer, i.snapshot(), i.next(), i.chunkBytes(raft.settings())));
        }
    }

    /**
     * Sends a chunk that was read from disk. If {@code bytes} is null, the snapshot no longer
     * exists. The transfer is then dropped, so that it can restart with the newest snapshot. An
     * empty chunk ends the history, and is sent only when the peer has all that precedes it.
     */
    void chunkRead(Ready.ChunkRead wanted, byte @Nullable [] bytes) {
        Progress p = peers.get(wanted.peer());
        Installation i = p == null ? null : p.installation();
        if (p == null || i == null || !i.snapshot().equals(wanted.snapshot())) {
            return;
        }
        if (i.isFromFile()) {
            // The peer's file equals the snapshot that this leader had begun to send.
            return;
        }
        i.read();
        if (bytes == null) {
            p.install(null);
        } else if (i.next() != wanted.offset()) {
            readNext(wanted.peer(), i);
        } else if (bytes.length > 0) {
            i.sent(bytes.length);
            send(wanted.peer(), i.snapshot(), wanted.offset(), bytes, i.next());
            readNext(wanted.peer(), i);
        } else if (i.offset() == i.next()) {
            send(wanted.peer(), i.snapshot(), i.next(), bytes, i.next());
        }
    }

    List<Snapshot> inUse() {
        List<Snapshot> used = new ArrayList<>();
        for (Progress p : peers.values()) {
            Installation i = p.installation();
            if (i != null && !i.isFromFile()) {
                used.add(i.snapshot());
            }
        }
        return used;
    }

    /**
     * Returns the lowest index that any peer still needs, or {@code Long.MAX_VALUE} if there is
     * none. Compaction must keep the entries from this index on. Unresponsive peers are ignored, so
     * that a dead peer cannot make the log grow. Peers that lag very far are ignored too, because a
     * snapshot is cheaper for them. Its history counts in that, or a slow peer would start over for
     * ever.
     */
    long oldestNeeded() {
        Snapshot newest = raft.snapshot();
        long usualLagBytes = Math.max(
                (long) MAX_LAG_WINDOWS * raft.settings().windowBytes(),
                newest == null ? 0 : MAX_LAG_SNAPSHOTS * newest.bytes());
        long oldest = Long.MAX_VALUE;
        for (Progress p : peers.values()) {
            Installation i = p.installation();
            long maxLagBytes = Math.max(usualLagBytes, p.transferBytes());
            long next = 1 + (i == null ? p.match() : i.snapshot().index());
            if (p.hasAnswered()
                    && leader.isActive(p)
                    && raft.log().bytesFrom(next) <= maxLagBytes) {
                oldest = Math.min(oldest, next);
            }
        }
        return oldest;
    }
}
