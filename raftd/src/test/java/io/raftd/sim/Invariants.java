package io.raftd.sim;

import static io.raftd.sim.Violation.unless;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.SessionStamp;
import io.raftd.names.MemberState;
import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.EntryTree.Known;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks Raft's safety invariants throughout a simulated run (Raft paper, Figure 3; dissertation,
 * chapter 3). The checks compare each node's status, messages, disk writes and applied entries with
 * the history of the run.
 *
 * <p>The table lists all invariants of the simulator, and the class or method that checks each.
 *
 * <pre>
 *   I1  a term has at most one leader                       EntryTree.leads
 *   I2  a replica votes once per term, even across crashes  ElectionInvariants.votes
 *   I3  a vote is durable before it is sent                 ElectionInvariants.votes
 *   I4  terms never decrease, and are durable when sent     sent, monotonic, DurableState
 *   I5  a leader's log only grows                           appendOnly
 *   I6  index and term identify an entry and its prefix     EntryTree.seen
 *   I7  only leaders create entries, in term order          EntryTree.seen, order
 *   I8  a leader has all previously committed entries       EntryTree
 *   I9  a committed entry is durable on a quorum            committed
 *   I10 committed entries never change                      EntryTree.commit, log
 *   I11 all nodes apply the same entries to the same state  applied, turned
 *   I12 applied <= commit <= last index; commit is correct  order, log
 *   I13 the commit and applied indexes never decrease       monotonic
 *   I14 match indexes are correct, except for peers that    log
 *       have moved to a newer term
 *   I15 an entry is durable before it is acknowledged       MessageInvariants, log, committed
 *   I16 acknowledged writes are present at the end          acknowledged, LivenessCheck
 *   I17 the clients' history is linearizable                Workload.check
 *   I18 reads see all previously acknowledged writes        SimClient
 *   I19 a write takes effect exactly once                   executed, applied
 *   I20 sessions depend only on the log                     applied (digests cover sessions)
 *   I21 quorums of consecutive configurations overlap       EntryTree.seen, oneAtATime
 *   I22 a node uses the newest configuration in its log     log
 *   I23 only voters count toward a quorum                   ElectionInvariants.isMajority
 *   I24 a snapshot equals the state after its log prefix    restored
 *   I25 a restart recovers all durable data, or fails       DurableState.recovered, SimNode
 *   I26 a node that cannot win does not raise the term      ElectionInvariants, Simulator
 *   I27 the cluster makes progress, without busy loops      LivenessCheck, Incarnation
 *   I28 memory use is bounded                               MemoryBounds, ServiceBounds, Simulator
 *   I29 a request gets one answer, of the right kind        CapturedReply, SimClient
 *   I30 a seed always produces the same run                 EventTrace.hash
 *   -   a replica that lost its log neither votes nor       MessageInvariants, turned,
 *       leads until it has its committed entries back       DurableState.rebuilt
 *   -   a lease lasts for its ttl; a lock has one holder    LockInvariants
 *   -   a lease ends if nobody renews it                    CoordinationWorkload.awaitEnd
 *   -   a watch neither loses nor repeats a change          CommittedChanges.checkPage
 *   -   the work of a turn is bounded                       WatchedStore, ServiceBounds
 *   -   a long read shows one whole revision                SimReader
 *   -   members change by themselves only as the autopilot  AutopilotInvariants
 *       may change them
 * </pre>
 */
public final class Invariants {
    /**
     * The observed state of one replica, kept across restarts. A replica is a node together with a
     * particular disk.
     */
    final class Watched {
        private final DurableState durableState;
        private @Nullable NodeStatus status;
        private @Nullable Configuration used;
        private @Nullable Configuration logged;
        private long applied;
        private final List<Entry> unchecked = new ArrayList<>();

        private Watched(ReplicaId self) {
            durableState = new DurableState(self, entryTree);
        }

        DurableState durableState() {
            return durableState;
        }

        /**
         * Returns whether the two configurations are equal. If the previous call received the same
         * two objects, returns true without comparing them again.
         */
        @SuppressWarnings("ReferenceEquality") // an identity check saves time
        private boolean isSame(Configuration ofLog, @Nullable Configuration inUse) {
            boolean same = ofLog == logged && inUse == used || ofLog.equals(inUse);
            logged = ofLog;
            used = inUse;
            return same;
        }

        /** Records a restart from the given snapshot. A null snapshot stands for an empty state. */
        void restarted(@Nullable Snapshot snapshot, long digest) {
            status = null;
            unchecked.clear();
            restored(snapshot == null ? 0 : snapshot.index(), digest);
        }

        /** Checks a state that was loaded from a snapshot at {@code index}. */
        void restored(long index, long digest) {
            applied = index;
            if (index > 0) {
                agrees(index, digest);
            }
        }

        private void agrees(long index, long digest) {
            unless(
                    digests.get((int) index - 1) == digest,
                    "State Machine Safety: %s has digest %016x after index %d, but"
                            + " another replica had %016x",
                    durableState.self(),
                    digest,
                    index,
                    digests.get((int) index - 1));
        }

        void applied(Entry entry, CommandResult result, long digest) {
            unless(
                    entry.index() == applied + 1,
                    "%s applies %s after index %d",
                    durableState.self(),
                    entry,
                    applied);
            applied = entry.index();
            unchecked.add(entry);
            if (digests.size() < applied) {
                digests.add(digest);
                executed(entry, result);
            }
            agrees(applied, digest);
        }
    }

    /** Identifies a write across retries. */
    private record Request(UUID session, long sequence) {}

    private final MemoryBounds bounds;
    private final EntryTree entryTree = new EntryTree();
    private final Map<ReplicaId, Watched> watched = new HashMap<>();
    private final List<Long> digests = new ArrayList<>();
    private final Map<ByteBuffer, Long> committedCommands = new HashMap<>();
    private final Map<Request, CommandResult> results = new HashMap<>();
    private final ElectionInvariants elections = new ElectionInvariants();
    private final MessageInvariants sends = new MessageInvariants(this);
    private final Set<ReplicaId> strangers = new HashSet<>();
    private @Nullable UUID cluster;
    private long acknowledged;
    private boolean foreignHistory;

    Invariants(MemoryBounds bounds) {
        this.bounds = bounds;
    }

    Watched watch(ReplicaId replica) {
        Watched known = watched.get(replica);
        return known == null ? watched.computeIfAbsent(replica, Watched::new) : known;
    }

    /** Returns the highest commit index that any node has reached. */
    public long committedIndex() {
        return entryTree.committedIndex();
    }

    public Configuration committedConfiguration() {
        return entryTree.committed(committedIndex()).configuration();
    }

    /** Returns the highest index of a write that was acknowledged to a client. */
    long acknowledgedIndex() {
        return acknowledged;
    }

    /** Returns the first index at which the command was committed, or null. */
    @Nullable
    Long committedAt(byte[] command) {
        return committedCommands.get(ByteBuffer.wrap(command));
    }

    /** Checks that a command acknowledged to a client is committed. */
    void acknowledged(byte[] command) {
        Long index = committedAt(command);
        if (index == null) {
            throw new Violation("Durability: an uncommitted write was acknowledged");
        }
        acknowledged = Math.max(acknowledged, index);
    }

    /**
     * Checks that a write is executed exactly once. A duplicate of the write must return the
     * original result, including the same revision. The duplicate may be rejected instead if the
     * client's session no longer holds that result.
     */
    void executed(Entry entry, CommandResult result) {
        if (entry.type() != EntryType.COMMAND) {
            return;
        }
        SessionStamp stamp = CommandCodec.decode(
                        entry.buffer(), entry.payloadOffset(), entry.payloadLength())
                .stamp();
        if (stamp.equals(SessionStamp.NONE)) {
            return;
        }
        Request request = new Request(stamp.session(), stamp.sequence());
        CommandResult first = results.putIfAbsent(request, result.cached());
        unless(
                first == null
                        || first.equals(result)
                        || result == Rejected.STALE
                        || result == Rejected.SESSION_EXPIRED,
                "Exactly once: %s gives %s, the same request gave %s before",
                entry,
                result,
                first);
    }

    /** Checks a message that is about to be sent. */
    void sent(Message message) {
        DurableState disk = watch(message.from()).durableState;
        unless(
                message instanceof PreVote || disk.hardState().term() >= message.term(),
                "Durability: %s sends %s, but has only term %d on its disk",
                message.from(),
                message,
                disk.hardState().term());
        sends.check(message);
    }

    ElectionInvariants elections() {
        return elections;
    }

    EntryTree entryTree() {
        return entryTree;
    }

    /** Records a message that the simulator injects from outside the cluster. */
    void sentByStranger(Message message) {
        strangers.add(message.from());
        if (message instanceof RequestVote) {
            elections.campaigned(message.term());
        }
    }

    /** Allows nodes to report divergence, because the test will inject a conflicting history. */
    void foreignHistory() {
        foreignHistory = true;
    }

    /**
     * Called when a replica exits because it considers itself removed from the cluster. Checks that
     * a committed configuration really removed the replica.
     */
    void retired(ReplicaId replica) {
        long last = entryTree.committedIndex();
        unless(
                last > 0 && entryTree.committed(last).configuration().removed().contains(replica),
                "%s considers itself removed, but no committed configuration removes it",
                replica);
    }

    /**
     * Records the winner of an election immediately. Waiting for the winner's next status could
     * miss the election, because the winner may have been deposed by then.
     */
    void elected(long term, ReplicaId leader) {
        entryTree.leads(term, leader);
    }

    /** Checks a node's status after a turn of its event loop. */
    void turned(NodeStatus status) {
        Watched w = watch(status.self());
        NodeStatus before = w.status;
        w.status = status;
        if (status.state() == MemberState.REBUILDING) {
            unless(
                    status.role() == RoleName.FOLLOWER,
                    "%s has lost its log and must be a follower, but is %s",
                    status.self(),
                    status.role());
        } else if (status.state() != MemberState.MEMBER) {
            return;
        }
        if (cluster == null) {
            cluster = status.cluster();
        }
        unless(
                cluster != null && cluster.equals(status.cluster()),
                "One cluster: %s is in cluster %s, but other nodes are in %s",
                status.self(),
                status.cluster(),
                cluster);
        unless(
                foreignHistory || !status.alarms().diverged(),
                "One history: %s reports that it has diverged from a leader",
                status.self());
        elections.turned(status);
        if (status.role() == RoleName.LEADER) {
            entryTree.leads(status.term(), status.self());
        }
        order(status, w);
        bounds.check(status, watched.size() + strangers.size(), () -> unreleased(status.log()));
        if (before != null) {
            monotonic(before, status);
            oneAtATime(before, status);
        }
        if (before == null || before.log().commitIndex() < status.log().commitIndex()) {
            committed(before, status);
        }
        log(status, w);
        for (Entry entry : w.unchecked) {
            unless(
                    entryTree.committed(entry.index()).entry().crc() == entry.crc(),
                    "State Machine Safety: %s applied %s where %s is committed",
                    status.self(),
                    entry,
                    entryTree.committed(entry.index()).entry());
        }
        w.unchecked.clear();
        if (status.machine().appliedDigest() != 0) {
            w.agrees(status.log().appliedIndex(), status.machine().appliedDigest());
        }
    }

    /**
     * Returns the size in bytes of the entries that must stay in memory. An entry must stay until
     * it is both durable and applied. Returns {@code Long.MAX_VALUE} if the simulator has not seen
     * the log's last entry yet.
     */
    private long unreleased(LogPosition log) {
        Known tip = entryTree.find(log.lastIndex(), log.lastTerm());
        if (tip == null) {
            return Long.MAX_VALUE;
        }
        long bytes = 0;
        long released = Math.min(log.durableIndex(), log.appliedIndex());
        for (long index = log.lastIndex(); index > released; index--) {
            bytes += entryTree.on(tip, index).entry().length();
        }
        return bytes;
    }

    private static void order(NodeStatus s, Watched w) {
        LogPosition log = s.log();
        unless(
                log.firstIndex() - 1 <= log.appliedIndex()
                        && log.appliedIndex() <= log.commitIndex()
                        && log.commitIndex() <= log.lastIndex()
                        && log.durableIndex() <= log.lastIndex()
                        && log.lastTerm() <= s.term(),
                "Order: %s in term %d has inconsistent log positions: %s",
                s.self(),
                s.term(),
                log);
        Snapshot snapshot = s.snapshots().newest();
        if (snapshot != null && snapshot.index() == log.appliedIndex()) {
            w.applied = snapshot.index();
        }
        unless(
                w.applied == log.appliedIndex(),
                "%s has applied index %d, but reports index %d",
                s.self(),
                w.applied,
                log.appliedIndex());
        unless(
                log.durableIndex() <= w.durableState.lastIndex(),
                "Durability: %s counts %d as durable, but has only %d on its disk",
                s.self(),
                log.durableIndex(),
                w.durableState.lastIndex());
        unless(
                w.durableState.hardState().term() <= s.term(),
                "%s is in term %d, but its disk has a higher term: %s",
                s.self(),
                s.term(),
                w.durableState.hardState());
    }

    private void monotonic(NodeStatus before, NodeStatus after) {
        LogPosition was = before.log();
        LogPosition is = after.log();
        unless(
                before.term() <= after.term()
                        && was.commitIndex() <= is.commitIndex()
                        && was.appliedIndex() <= is.appliedIndex()
                        && indexOf(before.snapshots().newest())
                                <= indexOf(after.snapshots().newest()),
                "Order: %s went backwards from term %d with %s to term %d with %s",
                after.self(),
                before.term(),
                was,
                after.term(),
                is);
        unless(
                before.term() != after.term()
                        || before.leadership().votedFor() == null
                        || before.leadership()
                                .votedFor()
                                .equals(after.leadership().votedFor()),
                "One vote per term: %s voted for %s, then for %s in term %d",
                after.self(),
                before.leadership().votedFor(),
                after.leadership().votedFor(),
                after.term());
        if (before.role() == RoleName.LEADER && before.term() == after.term()) {
            appendOnly(before, after);
        }
    }

    /**
     * Checks the two preconditions of a configuration change. The previous change must be
     * committed, and the leader must have committed an entry of its own term.
     */
    private void oneAtATime(NodeStatus before, NodeStatus s) {
        boolean leads = s.role() == RoleName.LEADER
                && before.role() == RoleName.LEADER
                && before.term() == s.term();
        Known commit = leads ? entryTree.find(s.log().commitIndex(), s.term()) : null;
        unless(
                !leads
                        || before.membership().index() == s.membership().index()
                        || before.membership().index() <= s.log().commitIndex() && commit != null,
                "leader %s goes from configuration %d to %d too early, at commit index %d",
                s.self(),
                before.membership().index(),
                s.membership().index(),
                s.log().commitIndex());
    }

    private static long indexOf(@Nullable Snapshot snapshot) {
        return snapshot == null ? 0 : snapshot.index();
    }

    private void appendOnly(NodeStatus before, NodeStatus after) {
        LogPosition was = before.log();
        LogPosition is = after.log();
        Known last = entryTree.find(was.lastIndex(), was.lastTerm());
        Known now = entryTree.find(is.lastIndex(), is.lastTerm());
        unless(
                was.lastIndex() <= is.lastIndex()
                        && (last == null
                                || now == null
                                || entryTree.on(now, was.lastIndex()) == last),
                "Leader Append-Only: %s changed its log from %s to %s in term %d",
                after.self(),
                was,
                is,
                after.term());
    }

    /**
     * Checks a node whose commit index is higher than any seen before. The node must have advanced
     * the index as leader. The entry at that index must be from the leader's own term, and must be
     * durable on a quorum (dissertation, 3.6.2).
     */
    private void committed(@Nullable NodeStatus before, NodeStatus s) {
        long commit = s.log().commitIndex();
        if (commit <= entryTree.committedIndex()) {
            return;
        }
        Known tip = entryTree.find(commit, commit == 1 ? 0 : termLed(before, s));
        if (tip == null || !isQuorum(tip, s.membership().configuration())) {
            throw new Violation(
                    "Durability: %s in term %d has commit index %d, but no quorum has stored %s"
                            .formatted(
                                    s.self(),
                                    s.term(),
                                    commit,
                                    tip == null
                                            ? "an entry of that term at that index"
                                            : tip.entry()));
        }
        for (Known next : entryTree.commit(tip)) {
            if (next.entry().type() == EntryType.COMMAND) {
                ByteBuffer command = ByteBuffer.wrap(next.entry().payload());
                committedCommands.putIfAbsent(command, next.index());
            }
        }
    }

    /**
     * Returns the term in which the node is leader. If the node has just stepped down, returns the
     * term in which it was leader.
     */
    private static long termLed(@Nullable NodeStatus before, NodeStatus s) {
        boolean leads = s.role() == RoleName.LEADER;
        boolean led = before != null && before.role() == RoleName.LEADER;
        unless(
                leads || led,
                "%s has commit index %d, which no leader has reached. The node is"
                        + " %s in term %d",
                s.self(),
                s.log().commitIndex(),
                s.role(),
                s.term());
        return leads || before == null ? s.term() : before.term();
    }

    /**
     * Returns whether a quorum has stored the entry. Entry 1 is committed by definition.
     *
     * <p>A leader determines the quorum from the newest configuration in its log (dissertation,
     * 4.1). That configuration may be newer than the entry. The leader may also have changed the
     * configuration since it committed the entry. This check therefore accepts a quorum of either
     * the configuration in effect at the entry, or the leader's current configuration.
     */
    private boolean isQuorum(Known known, @Nullable Configuration leaders) {
        Predicate<ReplicaId> holds = r -> watch(r).durableState.hasHeld(known.entry());
        return known.index() == 1
                || ElectionInvariants.isMajority(known.configuration(), holds)
                || leaders != null && ElectionInvariants.isMajority(leaders, holds);
    }

    /**
     * Checks a node's indexes and configuration against its log. The simulator sees an entry only
     * once it is sent or stored, so the check is skipped while the log's last entry is unseen.
     */
    private void log(NodeStatus s, Watched w) {
        Known tip = entryTree.find(s.log().lastIndex(), s.log().lastTerm());
        if (tip == null) {
            return;
        }
        long commit = s.log().commitIndex();
        Known last = commit == 0 ? null : entryTree.on(tip, commit);
        unless(
                last == null || last == entryTree.committed(commit),
                "Committed entries do not change: %s has commit index %d, where it"
                        + " holds %s instead of %s",
                s.self(),
                commit,
                last,
                last == null ? null : entryTree.committed(commit));
        long durable = s.log().durableIndex();
        unless(
                durable == 0 || w.durableState.holds(entryTree.on(tip, durable).entry()),
                "Durability: %s counts index %d as durable, but its disk has a"
                        + " different entry at that index",
                s.self(),
                durable);
        unless(
                tip.configurationIndex() == s.membership().index()
                        && w.isSame(tip.configuration(), s.membership().configuration()),
                "%s uses configuration %d (%s), but the newest in its log is %d (%s)",
                s.self(),
                s.membership().index(),
                s.membership().configuration(),
                tip.configurationIndex(),
                tip.configuration());
        for (NodeStatus.Peer peer : s.membership().peers()) {
            Known match = peer.matchIndex() == 0 ? null : entryTree.on(tip, peer.matchIndex());
            DurableState disk = watch(peer.replica()).durableState;
            unless(
                    match == null
                            || disk.hasHeld(match.entry())
                            || disk.hardState().term() > s.term(),
                    "Durability: leader %s assumes that %s has stored index %d, but"
                            + " that peer's disk has %s at that index",
                    s.self(),
                    peer.replica(),
                    peer.matchIndex(),
                    disk.at(peer.matchIndex()));
        }
    }
}
