package io.raftd.raft;

import io.raftd.raft.Configuration.Half;
import io.raftd.raft.Event.Resignation;
import io.raftd.raft.Event.RoleName;
import io.raftd.raft.LeaderReads.Reader;
import io.raftd.raft.Message.AppendEntries;
import io.raftd.raft.Progress.Installation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A leader's view of its term: how far each peer is, which reads wait for which round, to whom
 * leadership is being handed. Everything here dies with the leadership.
 */
final class Leader implements Role {
    private final Raft raft;
    private final Map<ReplicaId, Progress> peers = new TreeMap<>();
    private final LeaderReads reads;
    private final SnapshotTransfers transfers;
    private final long since;
    private final long clusterTimeAtStart;
    private final long firstOwnIndex;
    private long heartbeatAt;
    private @Nullable Long noticeAt;
    private @Nullable Handover handover;
    private boolean urged;
    private boolean everUrged;

    /**
     * Leadership goes to {@code target} once it has the whole log, or stays here when that takes
     * until {@code deadline}.
     */
    private record Handover(ReplicaId target, long deadline) {}

    Leader(Raft raft, long clusterTimeMs) {
        this.raft = raft;
        this.reads = new LeaderReads(raft, this);
        this.transfers = new SnapshotTransfers(raft, this, peers);
        this.since = raft.now();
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
     * Takes up who has become a member, whose log will be short, so that it is looked at first; and
     * drops who no longer is one.
     */
    void membersChanged() {
        Set<ReplicaId> others = others();
        for (ReplicaId peer : others) {
            if (!peers.containsKey(peer)) {
                Progress newcomer = newProgress(peer, raft.log().lastIndex() + 1);
                newcomer.probe(raft.log().lastIndex());
                peers.put(peer, newcomer);
                sendEmpty(peer, newcomer);
            }
        }
        peers.keySet().retainAll(others);
        reads.membersChanged();
        if (handover != null && !raft.configuration().isVoter(handover.target)) {
            giveUp(handover);
        }
    }

    @Override
    public RoleName name() {
        return RoleName.LEADER;
    }

    @Override
    public ReplicaId leader() {
        return raft.self();
    }

    /** Null for one that is no member. */
    @Nullable
    Progress progress(ReplicaId peer) {
        return peers.get(peer);
    }

    /**
     * Cluster time in ms: it goes on from what this node knew when it was elected, by its own
     * monotonic clock.
     */
    long clusterTimeMs() {
        return clusterTimeAtStart + (raft.now() - since) / 1_000_000;
    }

    /**
     * False when no quorum has answered for an election timeout: then it must not go on as a leader
     * (6.2).
     */
    boolean hearsQuorum() {
        return Majority.reached(raft.configuration(), this::isPresent);
    }

    /** It is this leader, or has answered it within an election timeout. */
    boolean isPresent(ReplicaId replica) {
        return replica.equals(raft.self()) || isActive(replica);
    }

    /** The voters but itself that have not answered for an election timeout. */
    List<ReplicaId> silentVoters() {
        return peers.keySet().stream()
                .filter(peer -> raft.configuration().isVoter(peer) && !isActive(peer))
                .toList();
    }

    private boolean isActive(ReplicaId replica) {
        Progress p = peers.get(replica);
        return p != null && isActive(p);
    }

    boolean isActive(Progress p) {
        return raft.now() - p.contact() < raft.settings().electionTimeout();
    }

    void tick() {
        long now = raft.now();
        if (handover != null && now - handover.deadline >= 0) {
            giveUp(handover);
        }
        if (now - heartbeatAt >= 0) {
            heartbeatAt = now + raft.settings().heartbeat();
            if (reads.wantRoundEachHeartbeat()) {
                beginRound();
            } else {
                peers.forEach(this::sendEmpty);
            }
            peers.forEach(transfers::tick);
            urged = false;
            ReplicaId better = handover == null ? betterLeader() : null;
            if (better != null) {
                handOverTo(better);
            }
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

    /** Who should lead because the disk here cannot write; null when nobody is better. */
    private @Nullable ReplicaId betterLeader() {
        if (isDiskStalled()) {
            return bestSuccessor();
        }
        DiskSpace space = raft.diskSpace();
        return space.isFull(raft.self()) && space.isQuorumWithRoom()
                ? bestSuccessor(peer -> space.hasRoom(peer) && hasWholeLog(peer))
                : null;
    }

    /** The disk here has stalled, and the others are a quorum without it. */
    private boolean isDiskStalled() {
        return raft.outbox().diskLag(raft.now()) > raft.settings().electionTimeout()
                && Majority.reached(raft.configuration(), this::isActive);
    }

    @Override
    public long nextTick() {
        long next = noticeAt != null && noticeAt - heartbeatAt < 0 ? noticeAt : heartbeatAt;
        return handover != null && handover.deadline - next < 0 ? handover.deadline : next;
    }

    /**
     * The end of a turn: a round for the reads that wait, and entries to every peer whose window
     * has room, once the term is durable here.
     */
    void flush() {
        if (raft.configuration().isJoint() && hasCommittedMembers() && handover == null) {
            reconfigure(raft.configuration().left());
        }
        if (reads.wantRound()) {
            beginRound();
        }
        if (raft.outbox().isHardStateDurable()) {
            peers.forEach(this::stream);
        }
        handOver();
        if (!raft.configuration().isVoter(raft.self()) && hasCommittedMembers()) {
            leave();
        }
    }

    private void beginRound() {
        reads.begin();
        peers.forEach(this::sendEmpty);
        reads.settle();
    }

    /** The configuration in force is committed, and so is an entry of this term. */
    boolean hasCommittedMembers() {
        return hasCommittedOwn() && raft.configurationIndex() <= raft.commit();
    }

    /**
     * This leader is no voter any more, by a configuration that is committed: it tells all of that,
     * asks the best of them to campaign, and follows (4.2.2).
     */
    private void leave() {
        peers.forEach(this::sendEmpty);
        ReplicaId successor = bestSuccessor();
        if (successor != null) {
            urge(successor);
        }
        raft.chronicle().steppedDown(Resignation.REMOVED, successor);
        raft.follow(null, "no voter any more");
    }

    private void stream(ReplicaId peer, Progress p) {
        RaftLog log = raft.log();
        if (p.next() < log.firstIndex()) {
            transfers.install(peer, p);
            return;
        }
        if (raft.diskSpace().isSpared(peer)) {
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
        p.sent(entries.get(entries.size() - 1).index(), bytes, raft.commit());
    }

    /** A heartbeat, a probe and a round are one and the same message. */
    private void sendEmpty(ReplicaId peer, Progress p) {
        send(peer, p, List.of());
        p.sent(p.next() - 1, 0, raft.commit());
    }

    /** What the log no longer reaches back to cannot be probed, but everybody agrees at 0. */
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
                        raft.commit(),
                        reads.round(),
                        clusterTimeMs(),
                        p.acknowledged(),
                        raft.log().crc(prev),
                        entries));
    }

    /**
     * Stored entries came for a peer; they are of use if it still wants them, and they and the one
     * before them are still the log's.
     */
    void fetched(ReplicaId peer, List<Entry> entries) {
        Progress p = peers.get(peer);
        if (p == null) {
            return;
        }
        p.fetched(entries.size(), raft.now(), raft.log().lastIndex());
        Entry last = entries.get(entries.size() - 1);
        if (p.canStream(raft.settings().windowBytes())
                && p.next() == entries.get(0).index()
                && p.next() >= raft.log().firstIndex()
                && raft.log().holds(last.index(), last.term())) {
            sendEntries(peer, p, entries);
        }
    }

    SnapshotTransfers transfers() {
        return transfers;
    }

    boolean matched(Message.AppendReply m) {
        Progress p = peers.get(m.from());
        if (p == null || raft.replication().divergence().excludes(m)) {
            return false;
        }
        p.heard(raft.now(), m.round());
        raft.diskSpace().report(m.from(), m.full());
        Installation underWay = p.installation();
        p.matched(m.match());
        transfers.settle(p);
        transfers.told(m.from(), p, underWay);
        advanceCommit();
        reads.settle();
        return true;
    }

    boolean rejected(Message.AppendRejected m) {
        Progress p = peers.get(m.from());
        if (p == null) {
            return false;
        }
        if (m.rebuilding()) {
            p.lost(Math.min(m.hintIndex(), m.prevIndex() - 1));
        }
        p.heard(raft.now(), m.round());
        if (p.isNews(m.prevIndex())) {
            long hint = raft.log().newestOfTermAtMost(m.hintIndex(), m.hintTerm());
            p.probe(Math.min(hint, m.prevIndex() - 1));
            transfers.settle(p);
            sendEmpty(m.from(), p);
        }
        reads.settle();
        return true;
    }

    /** A peer has lost its log. What is sampled here has all that it acknowledged in this term. */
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
     * Commits what a quorum has, if it is of this term: older entries are never counted, they
     * follow (3.6.2, figure 3.7).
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
     * What the replica is known to have on its disk; the leader is a replica like any other
     * (10.2.1).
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

    /** An entry of its term is committed: it knows the newest commit index (6.4). */
    boolean hasCommittedOwn() {
        return raft.commit() >= firstOwnIndex;
    }

    /** The peer has the configuration in force on its disk. */
    boolean hasMembers(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() >= raft.configurationIndex();
    }

    /**
     * The peer goes by the configuration in force: it has that on its disk, and an entry of this
     * term, so no later configuration of an earlier leader stands after it.
     */
    boolean followsMembers(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() >= firstOwnIndex && hasMembers(peer);
    }

    /**
     * Makes {@code next} the members: through a joint configuration when the voters change,
     * otherwise at once (4.3). There is at least one voter. From now on reads are answered on
     * {@code lease}; null: a quorum is asked. Every member, old or new, supports
     * {@code featureLevel}, which is never less than the one in force.
     */
    ChangeOutcome reconfigure(Half next, @Nullable ReadLease lease, int featureLevel) {
        Configuration present = raft.configuration();
        if (next.voters().isEmpty()) {
            throw new IllegalArgumentException("a configuration without voters");
        }
        if (isHandingOver()) {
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
                return ChangeOutcome.LISTED_IN_VAIN;
            }
        }
        reconfigure(present.towards(next, lease).atLevel(featureLevel));
        return ChangeOutcome.STARTED;
    }

    private void reconfigure(Configuration next) {
        raft.append(this, EntryType.CONFIGURATION, ConfigurationCodec.encode(next));
    }

    /** No read is answered any more. */
    void abandonReads() {
        reads.abandon();
    }

    /** What each peer has acknowledged and a later leader can never replace. */
    Map<ReplicaId, Long> acknowledged() {
        Map<ReplicaId, Long> committed = new TreeMap<>();
        peers.forEach((peer, p) -> committed.put(peer, Math.min(p.acknowledged(), raft.commit())));
        return committed;
    }

    List<PeerView> views() {
        List<PeerView> views = new ArrayList<>();
        peers.forEach((peer, p) -> views.add(PeerView.of(peer, p, raft.now(), isActive(p))));
        return views;
    }

    boolean isHandingOver() {
        return handover != null;
    }

    void handOverTo(ReplicaId target) {
        raft.outbox()
                .event(new Event.HandoverBegun(
                        raft.term(),
                        target,
                        isDiskStalled(),
                        raft.diskSpace().isFull(raft.self())));
        handover = new Handover(target, raft.now() + raft.settings().electionTimeout());
        urged = false;
        everUrged = false;
    }

    private void giveUp(Handover failed) {
        handover = null;
        raft.outbox().event(new Event.HandoverFailed(raft.term(), failed.target));
    }

    /** It is handing over, and has asked the target to campaign. */
    boolean hasUrged() {
        return handover != null && everUrged;
    }

    /**
     * Sends TimeoutNow to a target that has the whole log (3.10); again with each heartbeat, for it
     * may be lost.
     */
    private void handOver() {
        if (handover != null && !urged && hasWholeLog(handover.target)) {
            urge(handover.target);
            urged = true;
            everUrged = true;
        }
    }

    private boolean hasWholeLog(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() == raft.log().lastIndex();
    }

    private void urge(ReplicaId successor) {
        reads.forgoLease();
        raft.outbox().send(new Message.TimeoutNow(raft.self(), successor, raft.term()));
    }

    /**
     * The voter that is furthest among those that answered within an election timeout and have
     * their log; null when there is none.
     */
    @Nullable
    ReplicaId bestSuccessor() {
        return bestSuccessor(peer -> true);
    }

    private @Nullable ReplicaId bestSuccessor(Predicate<ReplicaId> fit) {
        ReplicaId best = null;
        long furthest = -1;
        for (Map.Entry<ReplicaId, Progress> e : peers.entrySet()) {
            Progress p = e.getValue();
            if (isActive(p)
                    && !p.isRebuilding()
                    && raft.configuration().isLastingVoter(e.getKey())
                    && fit.test(e.getKey())
                    && p.match() > furthest) {
                best = e.getKey();
                furthest = p.match();
            }
        }
        return best;
    }
}
