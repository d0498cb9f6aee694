package io.raftd.raft;

import io.raftd.raft.LeaderReads.Reader;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Event.StepDownReason;
import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader role. It replicates entries, advances the commit index and changes the membership. An
 * instance lives from the election until the leader steps down.
 *
 * <p>A round is a numbered heartbeat sent to all peers. The replies confirm leadership for
 * linearizable reads. Section numbers refer to the Raft dissertation.
 */
final class Leader implements Role {
    private final Raft raft;
    private final Map<ReplicaId, Progress> peers = new TreeMap<>();
    private final LeaderReads reads;
    private final SnapshotTransfers transfers;
    private final LeadershipTransfer leadershipTransfer;
    private final long electedAt;
    private final long clusterTimeAtStart;

    /** The index of the no-op entry that opens this term. */
    private final long firstOwnIndex;

    /** When the next heartbeat is due, in ns. */
    private long heartbeatAt;

    /**
     * When to announce a new commit index, in ns, or null if there is nothing to announce. The
     * leader waits briefly, because the next AppendEntries may carry the commit index anyway.
     */
    private @Nullable Long noticeAt;

    Leader(Raft raft, long clusterTimeMs) {
        this.raft = raft;
        this.reads = new LeaderReads(raft, this);
        this.transfers = new SnapshotTransfers(raft, this, peers);
        this.leadershipTransfer = new LeadershipTransfer(raft, this, reads, peers);
        this.electedAt = raft.now();
        this.clusterTimeAtStart = clusterTimeMs;
        this.firstOwnIndex = raft.log().lastIndex() + 1;
        this.heartbeatAt = raft.now() + raft.settings().heartbeat();
        raft.diskSpace().forgetOthers();
        for (ReplicaId peer : others()) {
            peers.put(peer, newProgress(peer, firstOwnIndex));
        }
    }

    private Progress newProgress(ReplicaId peer, long next) {
        return new Progress(next, raft.acknowledged().getOrDefault(peer, 0L), raft.now());
    }

    private Set<ReplicaId> others() {
        Set<ReplicaId> others = new HashSet<>();
        for (Member m : raft.configuration().members()) {
            if (!m.replica().equals(raft.self())) {
                others.add(m.replica());
            }
        }
        return others;
    }

    /**
     * Updates the peers after a configuration change. A new member's log is probably short, so the
     * leader first probes for the index at which the logs match, and only then sends entries.
     */
    void membersChanged() {
        Set<ReplicaId> others = others();
        for (ReplicaId peer : others) {
            if (!peers.containsKey(peer)) {
                Progress added = newProgress(peer, raft.log().lastIndex() + 1);
                added.probe(raft.log().lastIndex());
                peers.put(peer, added);
                sendEmpty(peer, added);
            }
        }
        peers.keySet().retainAll(others);
        reads.membersChanged();
        leadershipTransfer.membersChanged();
    }

    @Override
    public RoleName name() {
        return RoleName.LEADER;
    }

    @Override
    public ReplicaId leader() {
        return raft.self();
    }

    /** Returns the peer's replication state, or null if the peer is not a member. */
    @Nullable
    Progress progress(ReplicaId peer) {
        return peers.get(peer);
    }

    /**
     * Returns the cluster time, with which this leader stamps entries. It is the cluster time at
     * the election plus the time that has elapsed since.
     */
    long clusterTimeMs() {
        return clusterTimeAtStart + (raft.now() - electedAt) / 1_000_000;
    }

    /**
     * Returns whether a quorum has responded within the last election timeout. If not, the leader
     * must step down (6.2).
     */
    boolean hearsQuorum() {
        return Majority.reached(raft.configuration(), this::isPresent);
    }

    /** Returns whether the replica is this leader or responded within an election timeout. */
    boolean isPresent(ReplicaId replica) {
        return replica.equals(raft.self()) || isActive(replica);
    }

    /** Returns the other voters that have not responded for an election timeout. */
    List<ReplicaId> silentVoters() {
        return peers.keySet().stream()
                .filter(peer -> raft.configuration().isVoter(peer) && !isActive(peer))
                .toList();
    }

    boolean isActive(ReplicaId replica) {
        Progress p = peers.get(replica);
        return p != null && isActive(p);
    }

    boolean isActive(Progress p) {
        return raft.now() - p.contact() < raft.settings().electionTimeout();
    }

    /** Fires the timers that are due: transfer timeout, heartbeat and commit announcement. */
    void tick() {
        long now = raft.now();
        leadershipTransfer.abortIfOverdue();
        if (now - heartbeatAt >= 0) {
            heartbeatAt = now + raft.settings().heartbeat();
            if (reads.wantRoundEachHeartbeat()) {
                beginRound();
            } else {
                peers.forEach(this::sendEmpty);
            }
            peers.forEach(transfers::tick);
            leadershipTransfer.heartbeat();
        }
        if (noticeAt != null && now - noticeAt >= 0) {
            peers.forEach((peer, p) -> {
                if (!p.isProbing() && p.sentCommit() < raft.commit()) {
                    sendEmpty(peer, p);
                }
            });
            noticeAt = null;
        }
    }

    /** Notes that a peer's process has exited. */
    void gone(ReplicaId peer) {
        Progress p = peers.get(peer);
        if (p != null) {
            p.faltered(raft.now());
        }
    }

    @Override
    public long nextTick() {
        long next = noticeAt != null && noticeAt - heartbeatAt < 0 ? noticeAt : heartbeatAt;
        return leadershipTransfer.nextTick(next);
    }

    /**
     * Does the work that has accumulated during one iteration of the event loop. It starts a round
     * for waiting reads, sends entries, and advances any membership change or leadership transfer.
     */
    void flush() {
        if (raft.configuration().isJoint()
                && hasCommittedMembers()
                && !leadershipTransfer.isActive()) {
            reconfigure(raft.configuration().left());
        }
        if (reads.wantRound()) {
            beginRound();
        }
        if (raft.outbox().isHardStateDurable()) {
            peers.forEach(this::stream);
        }
        peers.values().forEach(this::measure);
        leadershipTransfer.advance();
        if (!raft.configuration().isVoter(raft.self()) && hasCommittedMembers()) {
            leave();
        }
    }

    private void measure(Progress p) {
        p.measure(raft.now(), raft.commit(), raft.log().lastIndex(), isActive(p));
    }

    private void beginRound() {
        reads.begin();
        peers.forEach(this::sendEmpty);
        reads.settle();
    }

    /** Returns whether the current configuration and an entry of this term are committed. */
    boolean hasCommittedMembers() {
        return hasCommittedOwn() && raft.configurationIndex() <= raft.commit();
    }

    /**
     * Steps down once this leader's removal from the voters is committed (4.2.2). It first sends
     * the commit index to all peers and asks the best successor to campaign.
     */
    private void leave() {
        peers.forEach(this::sendEmpty);
        ReplicaId successor = leadershipTransfer.bestSuccessor();
        if (successor != null) {
            leadershipTransfer.sendTimeoutNow(successor);
        }
        raft.recorder().steppedDown(StepDownReason.REMOVED, successor);
        raft.follow(null, "no longer a voter");
    }

    /**
     * Sends entries until the peer's send window is full. If the next entry is not in memory,
     * starts a disk read or a snapshot transfer instead.
     */
    private void stream(ReplicaId peer, Progress p) {
        RaftLog log = raft.log();
        if (p.next() < log.firstIndex()) {
            transfers.install(peer, p);
            return;
        }
        if (raft.diskSpace().isSpared(peer)) {
            return;
        }
        if (p.awaitsFile() && transfers.isQuorumWithoutFiles()) {
            return;
        }
        while (p.next() <= log.lastIndex() && p.canStream(raft.settings().windowBytes())) {
            List<Entry> entries =
                    log.inMemory(p.next(), log.lastIndex(), raft.settings().maxAppendBytes());
            if (entries.isEmpty()) {
                if (p.isResting(raft.now(), log.lastIndex())) {
                    return;
                }
                p.fetch(raft.now(), log.lastIndex());
                raft.outbox().fetch(new Fetch(peer, p.next(), raft.settings().maxAppendBytes()));
                return;
            }
            sendEntries(peer, p, entries);
        }
    }

    private void sendEntries(ReplicaId peer, Progress p, List<Entry> entries) {
        long bytes = 0;
        for (Entry e : entries) {
            bytes += e.length();
        }
        send(peer, p, entries);
        p.sent(entries.getLast().index(), bytes, raft.commit());
    }

    /** Sends an AppendEntries without entries, as a heartbeat or as a probe. */
    private void sendEmpty(ReplicaId peer, Progress p) {
        send(peer, p, List.of());
        p.sent(p.next() - 1, 0, raft.commit());
    }

    /**
     * Sends an AppendEntries. If the peer's next entry has been compacted away, the message uses
     * prevIndex 0, at which all logs match.
     */
    private void send(ReplicaId peer, Progress p, List<Entry> entries) {
        boolean reached = p.next() >= raft.log().firstIndex();
        long prev = reached ? p.next() - 1 : 0;
        long prevTerm = reached ? raft.log().term(prev) : 0;
        raft.outbox()
                .send(new AppendEntries(
                        raft.self(),
                        peer,
                        raft.term(),
                        prev,
                        prevTerm,
                        Math.min(raft.commit(), p.barrier() - 1),
                        reads.round(),
                        clusterTimeMs(),
                        p.acknowledged(),
                        raft.log().crc(prev),
                        entries));
    }

    /**
     * Sends entries that were read from disk for a peer. The entries are dropped if they are no
     * longer in the log, or if the peer's next index changed during the read.
     */
    void fetched(ReplicaId peer, List<Entry> entries) {
        Progress p = peers.get(peer);
        if (p == null) {
            return;
        }
        p.fetched(entries.size(), raft.now(), raft.log().lastIndex());
        if (entries.isEmpty()) {
            return;
        }
        Entry last = entries.getLast();
        if (p.canStream(raft.settings().windowBytes())
                && p.next() == entries.getFirst().index()
                && p.next() >= raft.log().firstIndex()
                && raft.log().holds(last.index(), last.term())) {
            sendEntries(peer, p, entries);
        }
    }

    SnapshotTransfers transfers() {
        return transfers;
    }

    /** Handles a successful AppendEntries reply. Returns false if it was ignored. */
    boolean matched(Message.AppendReply m) {
        Progress p = peers.get(m.from());
        if (p == null || raft.replication().divergence().excludes(m)) {
            return false;
        }
        p.heard(raft.now(), m.round());
        raft.diskSpace().report(m.from(), m.full());
        p.priority(m.priority());
        Installation pending = p.installation();
        p.matched(m.match());
        transfers.settle(p);
        transfers.reportIfSent(m.from(), p, pending);
        advanceCommit();
        measure(p);
        reads.settle();
        return true;
    }

    /** Handles a rejection by probing an earlier index. Returns false for a non-member. */
    boolean rejected(Message.AppendRejected m) {
        Progress p = peers.get(m.from());
        if (p == null) {
            return false;
        }
        if (m.rebuilding()) {
            p.lost(Math.min(m.hintIndex(), m.prevIndex() - 1));
        }
        p.heard(raft.now(), m.round());
        if (p.isFreshRejection(m.prevIndex())) {
            long hint = raft.log().newestOfTermAtMost(m.hintIndex(), m.hintTerm());
            p.probe(Math.min(hint, m.prevIndex() - 1));
            transfers.settle(p);
            sendEmpty(m.from(), p);
        }
        reads.settle();
        return true;
    }

    /**
     * Sends this leader's last index to a peer that has lost its log. The peer cannot have
     * acknowledged a higher index in this term, so the peer needs to rebuild its log only up to the
     * index that is sent.
     */
    boolean logLost(Message.LogLost m) {
        Progress p = peers.get(m.from());
        if (p == null) {
            return false;
        }
        p.heard(raft.now());
        long lastIndex = raft.log().lastIndex();
        p.rebuild(lastIndex);
        raft.outbox()
                .send(new Message.LogEnd(raft.self(), m.from(), raft.term(), m.nonce(), lastIndex));
        return true;
    }

    /**
     * Commits the highest index that is durable on a quorum, if its entry is from this term.
     * Entries from earlier terms are committed only indirectly (3.6.2, figure 3.7).
     */
    void advanceCommit() {
        long agreed = Majority.agreed(raft.configuration(), this::durable);
        if (agreed > raft.commit() && raft.log().term(agreed) == raft.term()) {
            raft.commitTo(agreed);
            if (noticeAt == null) {
                noticeAt = raft.now() + raft.settings().heartbeat() / 10;
            }
        }
    }

    /**
     * Returns the index up to which a replica's log is durable. Only durable entries count towards
     * a commit, even in the leader's own log (10.2.1).
     */
    private long durable(ReplicaId replica) {
        if (replica.equals(raft.self())) {
            return raft.log().durable();
        }
        Progress p = peers.get(replica);
        return p == null ? 0 : p.match();
    }

    void read(Reader reader) {
        reads.add(reader);
    }

    /**
     * Returns whether an entry of this term is committed. Until then, this leader's commit index
     * may be stale (6.4).
     */
    boolean hasCommittedOwn() {
        return raft.commit() >= firstOwnIndex;
    }

    /** Returns whether the current configuration is durable on the peer. */
    boolean hasMembers(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() >= raft.configurationIndex();
    }

    /**
     * Returns whether the peer is known to use the current configuration. The peer must have stored
     * both that configuration and an entry of this term. Without such an entry, the peer's log
     * could still end with an uncommitted configuration from a previous leader.
     */
    boolean followsMembers(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() >= firstOwnIndex && hasMembers(peer);
    }

    /**
     * Starts a membership change. It uses a joint configuration if the voters change (4.3).
     *
     * @param next the new members, with at least one voter
     * @param lease the new read lease, or null to confirm every read with a quorum
     * @param featureLevel must not decrease, and all old and new members must support it.
     */
    ChangeOutcome reconfigure(Group next, @Nullable ReadLease lease, int featureLevel) {
        Configuration present = raft.configuration();
        if (next.voters().isEmpty()) {
            throw new IllegalArgumentException("a configuration without voters");
        }
        if (leadershipTransfer.isActive()) {
            return ChangeOutcome.HANDING_OVER;
        }
        if (!hasCommittedOwn()) {
            return ChangeOutcome.NO_OWN_COMMIT;
        }
        if (raft.configurationIndex() > raft.commit() || present.isJoint()) {
            return ChangeOutcome.IN_PROGRESS;
        }
        for (Member m : next.voters()) {
            if (!present.isVoter(m.replica()) && !hasMembers(m.replica())) {
                return ChangeOutcome.LEARNER_LACKS_CONFIGURATION;
            }
        }
        reconfigure(present.towards(next, lease).atLevel(featureLevel));
        return ChangeOutcome.STARTED;
    }

    private void reconfigure(Configuration next) {
        raft.append(this, EntryType.CONFIGURATION, ConfigurationCodec.encode(next));
    }

    /** Fails all pending reads. */
    void abandonReads() {
        reads.abandon();
    }

    /** Returns the highest committed index that each peer has acknowledged. */
    Map<ReplicaId, Long> acknowledged() {
        Map<ReplicaId, Long> committed = new TreeMap<>();
        peers.forEach((peer, p) -> committed.put(peer, Math.min(p.acknowledged(), raft.commit())));
        return committed;
    }

    List<PeerView> views() {
        List<PeerView> views = new ArrayList<>();
        peers.forEach((peer, p) -> views.add(
                PeerView.of(peer, p, raft.now(), isActive(p), raft.settings().patience())));
        return views;
    }

    LeadershipTransfer leadershipTransfer() {
        return leadershipTransfer;
    }
}
