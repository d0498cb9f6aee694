package io.raftd.raft;

import io.raftd.raft.LeaderReads.Reader;
import io.raftd.raft.Role.Candidate;
import io.raftd.raft.Role.Follower;
import io.raftd.raft.Role.Tally;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Event.StepDownReason;
import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.TransferCause;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The Raft algorithm for one replica, without I/O, clocks or threads. It is not thread-safe.
 *
 * <p>The caller drives it in turns. A turn calls {@link #advance} to set the time, then any number
 * of input methods, then {@link #ready} to collect the output. Times are monotonic and in ns unless
 * their name ends in "Ms". Section numbers refer to Ongaro's Raft dissertation.
 */
public final class Raft {
    private final ReplicaId self;
    private final Settings settings;
    /** The only source of randomness. It maps a bound to a number in [0, bound). */
    private final LongUnaryOperator randomness;

    private final RaftLog log;
    private final ConfigurationHistory configurations;
    private final Outbox outbox = new Outbox();
    private final Election election = new Election(this);
    private final Replication replication = new Replication(this);
    private final DiskSpace diskSpace = new DiskSpace(this);
    private final Priorities priorities = new Priorities(this);
    private final Rebuilding rebuilding;
    private final MessageDispatcher dispatcher = new MessageDispatcher(this);
    private final EventRecorder recorder;
    private final ApplyQueue applyQueue;
    private long now;
    private long wallTimeMs;
    private long term;
    private @Nullable ReplicaId vote;
    private Role role;
    private @Nullable Snapshot snapshot;
    /** The highest committed index that each peer had acknowledged when this replica last led. */
    private Map<ReplicaId, Long> acknowledged = Map.of();

    /** The time of the last contact with a leader. A restart counts as contact (4.2.3). */
    private long leaderHeardAt;

    private ClusterTime clusterTime;
    /**
     * The id of the first read forwarded to a leader. The id is random, so that after a restart a
     * late reply to an old read cannot match a new read.
     */
    private final long firstContext;

    private long nextContext;

    /**
     * Starts a follower from its stored state. Entries known to be committed are applied without
     * waiting for a leader.
     */
    public Raft(
            ReplicaId self,
            Settings settings,
            LongUnaryOperator randomness,
            StoredState stored,
            long now) {
        this.self = self;
        this.settings = settings;
        this.randomness = randomness;
        this.snapshot = stored.snapshot();
        this.log = new RaftLog(stored.log(), settings.tailBytes());
        this.configurations = new ConfigurationHistory(
                snapshot == null ? null : snapshot.point(), stored.log().configurations());
        this.now = now;
        this.leaderHeardAt = now;
        this.term = stored.hardState().term();
        this.vote = stored.hardState().vote();
        this.clusterTime =
                new ClusterTime(stored.log().lastClusterTimeMs(), now, settings.electionTimeout());
        if (log.lastTerm() > term) {
            throw new IllegalStateException(
                    "the log's last term " + log.lastTerm() + " exceeds the stored term " + term);
        }
        this.rebuilding = new Rebuilding(this, stored.rebuilding(), randomness);
        this.recorder = new EventRecorder(this, now);
        long applied = snapshot == null ? 0 : snapshot.index();
        long commit = Math.max(applied, stored.log().committed());
        this.applyQueue = new ApplyQueue(self, log, settings.applyBytes(), commit, applied);
        this.role = new Follower(null, election.deadline());
        this.firstContext = randomness.applyAsLong(Integer.MAX_VALUE) << 32;
        this.nextContext = firstContext;
    }

    /**
     * Reports that this replica has just been created as an initial member. It has promised no
     * leader to withhold its vote, so it votes at once.
     *
     * @param first whether it has created the cluster. Only that member campaigns at once, so that
     *     the vote is not split.
     */
    public void bootstrapped(boolean first) {
        forgetLeader();
        if (first && role instanceof Follower f) {
            election.hasten(f);
        }
    }

    /** Lets this replica vote and campaign, however recently it has heard from a leader. */
    private void forgetLeader() {
        leaderHeardAt = now - settings.electionTimeout();
    }

    /** Begins a turn. {@code nowNs} must never decrease. The wall time is for display only. */
    public void advance(long nowNs, long wallTimeMs) {
        if (nowNs - now < 0) {
            throw new IllegalArgumentException(
                    "the clock went backwards from " + now + " ns to " + nowNs + " ns");
        }
        boolean paused = nowNs - now >= settings.electionTimeout();
        this.now = nowNs;
        this.wallTimeMs = wallTimeMs;
        // The answers that wait for this turn may be too old to count.
        if (paused) {
            checkQuorum();
        }
        recorder.advanced(paused);
    }

    private void checkQuorum() {
        if (role instanceof Leader l && !l.hearsQuorum()) {
            recorder.quorumLost(l.silentVoters());
            recorder.steppedDown(StepDownReason.QUORUM_LOST, null);
            follow(null, "no quorum has answered for an election timeout");
        }
    }

    /** Handles a message. Returns false if it was misaddressed, stale or rejected. */
    public boolean step(Message m) {
        if (!m.to().equals(self)) {
            return false;
        }
        if (m.term() > term && !(m instanceof PreVote) && !(m instanceof RequestVote)) {
            boolean elected = m instanceof AppendEntries || m instanceof InstallSnapshot;
            if (!elected && !isMember(m.from())) {
                return false;
            }
            adopt(m.term(), m.from(), " is in a newer term");
        }
        return dispatcher.dispatch(m);
    }

    /** Returns whether this replica is the leader and is not transferring leadership. */
    public boolean canPropose() {
        return role instanceof Leader l && !l.leadershipTransfer().isActive();
    }

    /** Returns whether this node leads, but its last transfer may yet succeed, even if aborted. */
    public boolean mayYetTransferLeadership() {
        return role instanceof Leader l && l.leadershipTransfer().hasAskedTarget();
    }

    /** Appends commands and returns the index of the first. Requires {@link #canPropose}. */
    public long propose(List<byte[]> commands) {
        if (!canPropose() || !(role instanceof Leader l)) {
            throw new IllegalStateException("this " + role.name() + " cannot accept proposals now");
        }
        long first = log.lastIndex() + 1;
        for (byte[] command : commands) {
            append(l, EntryType.COMMAND, command);
        }
        return first;
    }

    /** Appends an entry of the current term to the leader's log. */
    void append(Leader leader, EntryType type, byte[] payload) {
        long time = Math.max(leader.clusterTimeMs(), log.lastClusterTimeMs());
        Entry entry = Entry.encode(
                type,
                new Entry.Place(log.lastIndex() + 1, term, log.lastCrc(), time, wallTimeMs),
                payload);
        log.append(entry);
        if (type == EntryType.CONFIGURATION) {
            configurations.append(entry);
            configurationChanged();
            leader.membersChanged();
        }
    }

    /** Starts a membership change. See {@link Leader#reconfigure}. */
    public ChangeOutcome changeMembership(Group next, @Nullable ReadLease lease, int featureLevel) {
        return role instanceof Leader l
                ? l.reconfigure(next, lease, featureLevel)
                : ChangeOutcome.NOT_LEADER;
    }

    /** Requests a linearizable read with the given id. {@link Ready#reads} has the result. */
    public void readIndex(long read) {
        switch (role) {
            case Leader l -> l.read(new Reader(null, read));
            case Follower f when f.leader() != null -> f.forward(nextContext++, read);
            default -> outbox.grant(new ReadGrant(read, null));
        }
    }

    /**
     * Starts a leadership transfer (3.10). A null {@code target} selects the best follower.
     * Proposals are refused during the transfer.
     */
    public TransferOutcome transferLeadership(@Nullable ReplicaId target) {
        if (!(role instanceof Leader l)) {
            return TransferOutcome.NOT_LEADER;
        }
        if (l.leadershipTransfer().isActive()) {
            return TransferOutcome.IN_PROGRESS;
        }
        if (self.equals(target)) {
            return TransferOutcome.ALREADY_LEADER;
        }
        ReplicaId successor = target == null ? l.leadershipTransfer().bestSuccessor() : target;
        if (successor == null) {
            return TransferOutcome.NO_SUCCESSOR;
        }
        if (!configuration().isLastingVoter(successor)) {
            return TransferOutcome.NOT_A_VOTER;
        }
        l.leadershipTransfer()
                .begin(successor, target == null ? TransferCause.OTHER : TransferCause.REQUESTED);
        return TransferOutcome.STARTED;
    }

    /** Reports that all writes up to the given {@link io.raftd.raft.model.Write#id} are durable. */
    public void persisted(long write) {
        log.persisted(write);
        outbox.persisted(write, term, now);
        rebuilding.persisted();
        switch (role) {
            case Leader l -> l.advanceCommit();
            case Candidate c when outbox.isHardStateDurable() -> election.countOwnVote(c);
            case Follower f when f.verified > 0 -> f.owesReply = true;
            default -> {}
        }
    }

    /**
     * Reports that the term and vote of all writes up to this id are durable, while their entries
     * wait for disk space. The replica can then answer in its new term.
     */
    public void hardStatePersisted(long write) {
        outbox.hardStatePersisted(write, term);
    }

    /** Delivers the entries that a {@link Fetch} requested, or none if they were compacted. */
    public void fetched(Fetch fetch, List<Entry> entries) {
        outbox.fetched(fetch.peer());
        if (fetch.peer().equals(self)) {
            applyQueue.fetched(entries);
        } else if (role instanceof Leader l) {
            l.fetched(fetch.peer(), entries);
        }
    }

    /** Returns the entries from which the end of the stored log can be rewritten. */
    public LogTail durableTail() {
        return log.durableTail();
    }

    /** Returns the index of the last entry that has been handed out to be applied. */
    public long handedOut() {
        return applyQueue.handedOut();
    }

    /** Reports that the file of the newest snapshot was written again, and may differ. */
    public void snapshotRewritten(Snapshot again) {
        if (snapshot != null && snapshot.point().equals(again.point())) {
            snapshot = again;
        }
    }

    /**
     * Reports that a local snapshot is durable, which allows the log to be compacted.
     *
     * @param recentFrom the entries before this index do not count as recent, however few they are
     */
    public void snapshotTaken(Snapshot taken, long recentFrom) {
        long before = snapshot == null ? 0 : snapshot.index();
        if (taken.index() > before && taken.index() <= applyQueue.handedOut()) {
            snapshot = taken;
            configurations.compact(taken.index());
            compact(recentFrom);
            outbox.event(new Event.SnapshotTaken(term, taken.index(), taken.term()));
        }
    }

    /** Drops the entries that the snapshot covers, unless they are recent or a peer needs them. */
    private void compact(long recentFrom) {
        long index = snapshot == null ? 0 : snapshot.index();
        long first = Math.max(recentFrom, index + 1 - settings.keptEntries());
        if (role instanceof Leader l) {
            first = Math.min(first, l.transfers().oldestNeeded());
        }
        log.compact(Math.min(first, log.durable() + 1));
    }

    /** Drops the entries before an index as far as the snapshot allows, whoever needs them. */
    public void compactBefore(long index) {
        if (snapshot != null) {
            log.compact(Math.min(index, Math.min(snapshot.index(), log.durable()) + 1));
        }
    }

    /** Delivers a requested snapshot chunk, or null if the snapshot no longer exists. */
    public void chunkRead(Ready.ChunkRead wanted, byte @Nullable [] bytes) {
        if (role instanceof Leader l) {
            l.transfers().chunkRead(wanted, bytes);
        }
    }

    /** Sends the newest snapshot, unless the peer has acknowledged the snapshot's index. */
    public SnapshotSendOutcome sendSnapshot(ReplicaId peer) {
        return role instanceof Leader l
                ? l.transfers().sendSnapshot(peer)
                : SnapshotSendOutcome.NOT_LEADER;
    }

    /** Sends a {@link Message.SnapshotOffer}. Returns false if this replica follows no leader. */
    public boolean offerFile(Snapshot file) {
        ReplicaId leader = role instanceof Follower f ? f.leader() : null;
        if (leader != null) {
            outbox.send(new Message.SnapshotOffer(self, leader, term, file));
        }
        return leader != null;
    }

    /** Returns whether this replica leads, and the peer needs the file and has no confirmation. */
    public boolean couldUseFile(ReplicaId peer, Snapshot file) {
        return role instanceof Leader l && l.transfers().couldUseFile(peer, file);
    }

    /**
     * Lets a peer install a file, in place of any other transfer. The caller must have checked that
     * the file ends with a committed entry of this log.
     *
     * @param patience how long to wait for the peer's next offer, in ns
     */
    public void confirmFile(ReplicaId peer, Snapshot file, long patience) {
        if (role instanceof Leader l) {
            l.transfers().confirmFile(peer, file, patience);
        }
    }

    /**
     * Starts or renews a {@link ForcedInstall}, and returns its state. Requires
     * {@link #canPropose}.
     *
     * @param barrier 0 to demand an install, or the barrier of the demand that this call repeats
     * @return null if the peer is no member or does not answer
     */
    public @Nullable ForcedInstall forceSnapshot(ReplicaId peer, long barrier) {
        if (!canPropose() || !(role instanceof Leader l)) {
            throw new IllegalStateException("this " + role.name() + " cannot force an install now");
        }
        return l.transfers().force(peer, barrier);
    }

    /** Returns the feature level of the newest configuration that is known to be committed. */
    public int committedLevel() {
        return configurations().at(commit()).configuration().featureLevel();
    }

    /** Reports the {@link ForcedInstall#priorDigest} of the barrier at this index. */
    public void barrierApplied(long index, long priorDigest) {
        if (role instanceof Leader l) {
            l.transfers().barrierApplied(index, priorDigest);
        }
    }

    /** Returns the index that the next snapshot must include for a forced install, or 0. */
    public long snapshotOwed() {
        return role instanceof Leader l ? l.transfers().owed() : 0;
    }

    /** Reports how many bytes of an incoming snapshot are stored, or -1 if storing failed. */
    public void staged(long bytes) {
        replication.staged(bytes);
    }

    /**
     * Installs a received snapshot that is complete, durable and loaded.
     *
     * @return true if the caller must adopt the loaded state, false if the snapshot is obsolete
     */
    public boolean install(Snapshot incoming) {
        return replication.install(incoming);
    }

    /**
     * Reports that the connection to {@code peer} was reset and a reconnect was refused. If the
     * peer is the leader, an election starts early. With a read lease there is no early election,
     * because the leader may only be unreachable and still be serving reads under its lease.
     */
    public void gone(ReplicaId peer) {
        if (role instanceof Leader l) {
            l.gone(peer);
        }
        boolean isLeader = role instanceof Follower f && peer.equals(f.leader());
        if (isLeader && configuration().lease() == null) {
            forgetLeader();
            election.leaderGone(peer);
        }
    }

    /**
     * Reports that part of a message from {@code peer} has arrived. This counts as a heartbeat,
     * because a large message on a slow link delays the real heartbeats after it.
     */
    public void receiving(ReplicaId peer) {
        replication.receiving(peer);
    }

    /** Returns the time by which the next turn must run, even if there is no input. */
    public long nextTick() {
        return role.nextTick();
    }

    /**
     * Ends the turn. Fires the timers that are due and returns the work for the caller. Hands out
     * committed entries only if {@code apply} is set.
     */
    public Ready ready(boolean apply) {
        checkQuorum();
        if (role instanceof Leader l) {
            l.tick();
            l.flush();
            clusterTime = clusterTime.updated(l.clusterTimeMs(), now);
        } else if (now - role.nextTick() >= 0
                && !(role instanceof Follower f && now - f.deadline < 0)) {
            election.timeout();
        }
        if (role instanceof Follower f) {
            replication.flush(f);
        }
        List<Entry> committed = apply ? applyQueue.next(outbox) : List.of();
        log.trim(applyQueue.handedOut(), settings.maxTailBytes());
        return outbox.take(log, committed, now);
    }

    /** Returns whether more entries wait to be applied. If so, run another turn at once. */
    public boolean hasMoreToApply() {
        return applyQueue.hasMore();
    }

    public ReplicaId self() {
        return self;
    }

    public DiskSpace diskSpace() {
        return diskSpace;
    }

    public Priorities priorities() {
        return priorities;
    }

    Settings settings() {
        return settings;
    }

    RaftLog log() {
        return log;
    }

    Outbox outbox() {
        return outbox;
    }

    long now() {
        return now;
    }

    public long term() {
        return term;
    }

    public @Nullable ReplicaId vote() {
        return vote;
    }

    Role role() {
        return role;
    }

    public RoleName roleName() {
        return role.name();
    }

    /** Returns the current leader, which may be this replica, or null if none is known. */
    public @Nullable ReplicaId leader() {
        return role.leader();
    }

    public long commit() {
        return applyQueue.commit();
    }

    /** Returns the newest local snapshot, or null if there is none. */
    public @Nullable Snapshot snapshot() {
        return snapshot;
    }

    /** Returns the snapshots that are being sent to peers and must not be deleted. */
    public List<Snapshot> snapshotsInUse() {
        return role instanceof Leader l ? l.transfers().inUse() : List.of();
    }

    public long firstIndex() {
        return log.firstIndex();
    }

    public long lastIndex() {
        return log.lastIndex();
    }

    public long lastTerm() {
        return log.lastTerm();
    }

    /** Returns the index up to which the local log is durable. */
    public long durableIndex() {
        return log.durable();
    }

    /**
     * Returns the size of the entries that are not yet durable. Callers of {@link #propose} must
     * limit this size.
     */
    public long undurableBytes() {
        return log.undurableBytes();
    }

    /** Estimates the size of the entries from this index on that this process has appended. */
    public long bytesFrom(long index) {
        return log.bytesFrom(index);
    }

    /** Returns the term at {@code index}, which must be in [firstIndex - 1, lastIndex]. */
    public long termAt(long index) {
        return log.term(index);
    }

    /** Returns the checksum of the entry at {@code index}, or null if that requires a disk read. */
    public @Nullable Integer checksumAt(long index) {
        return log.crc(index);
    }

    /** Returns the log's newest configuration, which is in effect even while uncommitted. */
    public Configuration configuration() {
        return configurations.current();
    }

    public long configurationIndex() {
        return configurations.index();
    }

    /** Returns the metadata for a snapshot taken just after the entry {@code applied}. */
    public SnapshotPoint pointAt(Entry applied) {
        return configurations.pointAt(applied);
    }

    /**
     * Returns the cluster time, with which the leader stamps entries. A replica that is not the
     * leader returns an estimate.
     */
    public long clusterTimeMs() {
        return role instanceof Leader l ? l.clusterTimeMs() : clusterTime.at(now);
    }

    /** Returns each peer's replication state in id order. The list is empty on a non-leader. */
    public List<PeerView> peers() {
        return role instanceof Leader l ? l.views() : List.of();
    }

    public Backlog backlog() {
        return new Backlog(log.undurableBytes(), log.tailBytes(), outbox.held(), outbox.fetching());
    }

    /** Returns whether this replica is recovering a lost log, and so cannot vote or campaign. */
    public boolean isRebuilding() {
        return rebuilding.isInProgress();
    }

    /** Returns whether a replica with an incompatible history has sent a message recently. */
    public boolean hasDiverged() {
        return replication.divergence().isPresent();
    }

    Map<ReplicaId, Long> acknowledged() {
        return acknowledged;
    }

    Rebuilding rebuilding() {
        return rebuilding;
    }

    ConfigurationHistory configurations() {
        return configurations;
    }

    boolean isMember(ReplicaId replica) {
        return configuration().member(replica) != null;
    }

    /** Returns whether this replica leads or has recently heard from a leader (4.2.3). */
    boolean hearsLeader() {
        return role instanceof Leader || now - leaderHeardAt < leaderTimeout();
    }

    /** Returns how long this replica refuses to vote after it has heard from a leader. */
    long leaderTimeout() {
        ReadLease lease = configuration().lease();
        long timeout = settings.electionTimeout();
        return lease == null ? timeout : Math.max(timeout, lease.promised());
    }

    LongUnaryOperator randomness() {
        return randomness;
    }

    /** Sets the term and vote. Until both are durable, the outbox holds messages back. */
    void setTerm(long newTerm, @Nullable ReplicaId newVote) {
        if (newTerm < term || newTerm == term && vote != null && !vote.equals(newVote)) {
            throw new IllegalStateException("cannot go from term " + term + " (vote: " + vote
                    + ") to term " + newTerm + " (vote: " + newVote + ")");
        }
        if (newTerm != term || vote == null && newVote != null) {
            term = newTerm;
            vote = newVote;
            outbox.hardState(new HardState(term, vote));
        }
    }

    /** Becomes a follower in a higher term, with no leader and no vote yet. */
    void adopt(long newTerm, ReplicaId of, String reason) {
        if (role instanceof Leader l) {
            StepDownReason why = l.leadershipTransfer().hasSentTimeoutNow()
                    ? StepDownReason.HANDED_OVER
                    : StepDownReason.NEWER_TERM;
            recorder.steppedDown(why, of);
        }
        setTerm(newTerm, null);
        if (role instanceof Follower f && f.leader() == null) {
            return;
        }
        long deadline = role instanceof Follower f ? f.deadline : election.deadline();
        become(new Follower(null, deadline), of + reason);
    }

    /** Becomes a follower of {@code leader}, keeping the current term and vote. */
    Follower follow(@Nullable ReplicaId leader, String reason) {
        Follower next = new Follower(leader, election.deadline());
        become(next, reason);
        return next;
    }

    void become(Role next, String reason) {
        Role before = role;
        if (before instanceof Leader l) {
            l.abandonReads();
            acknowledged = l.acknowledged();
        } else if (before instanceof Follower f) {
            f.allForwarded().forEach(read -> outbox.grant(new ReadGrant(read, null)));
        }
        role = next;
        if (before.name() != next.name()) {
            outbox.event(new Event.RoleChanged(term, before.name(), next.name(), reason));
        }
        ReplicaId leader = next.leader();
        if (leader != null) {
            election.leaderKnown();
        }
        if (leader == null ? before.leader() != null : !leader.equals(before.leader())) {
            recorder.leaderChanged(leader);
        }
    }

    /** Becomes the leader after winning an election, and appends a no-op entry (6.4). */
    void lead(Tally tally) {
        ElectionResult result = tally.won(self, now);
        outbox.event(new Event.LeaderElected(term, result));
        Leader leader = new Leader(this, Math.max(log.lastClusterTimeMs(), clusterTimeMs()));
        become(leader, "elected");
        append(leader, EntryType.NOOP, result.encode());
    }

    /** Records contact with the leader and updates the estimate of cluster time. */
    void heardLeader(ReplicaId leader, long leaderClusterTimeMs) {
        recorder.heard(leader);
        priorities.heardLeader(leader);
        leaderHeardAt = now;
        clusterTime = clusterTime.updated(leaderClusterTimeMs, now);
    }

    void commitTo(long index) {
        applyQueue.commitTo(index);
    }

    /** Treats all entries covered by a durable, installed snapshot as applied. */
    void skipTo(Snapshot installed) {
        applyQueue.skipTo(installed.index());
        snapshot = installed;
    }

    void configurationChanged() {
        election.postponeUntil(leaderHeardAt + leaderTimeout());
        outbox.event(new Event.ConfigurationChanged(term, configurationIndex(), configuration()));
    }

    /** Returns whether this replica has forwarded a read with this id since its last restart. */
    boolean hasAsked(long context) {
        return context >= firstContext && context < nextContext;
    }

    Election election() {
        return election;
    }

    Replication replication() {
        return replication;
    }

    EventRecorder recorder() {
        return recorder;
    }

    /** A read index would tell a peer what a forced install hides. The peer asks again. */
    private boolean isHidden(long index, ReplicaId peer) {
        Progress p = role instanceof Leader l ? l.progress(peer) : null;
        return p != null && index >= p.barrier();
    }

    /** Answers a local or forwarded read. A null index means that the read must be retried. */
    void answer(Reader reader, @Nullable Long index) {
        if (reader.peer() == null) {
            outbox.grant(new ReadGrant(reader.token(), index));
        } else if (index == null || !isHidden(index, reader.peer())) {
            outbox.send(
                    new Message.ReadIndexReply(self, reader.peer(), term, reader.token(), index));
        }
    }
}
