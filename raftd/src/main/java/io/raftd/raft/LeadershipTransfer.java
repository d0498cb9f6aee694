package io.raftd.raft;

import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Hands a leader's role to another voter (3.10 of the Raft dissertation): on request, for a higher
 * priority, or because the leader's disk is stalled or full.
 */
final class LeadershipTransfer {
    private final Raft raft;
    private final Leader leader;
    private final LeaderReads reads;
    private final Map<ReplicaId, Progress> peers;
    private final Succession succession;
    private @Nullable Attempt attempt;

    /** Whether the target was sent a TimeoutNow since the last heartbeat. */
    private boolean timeoutNowSent;

    private boolean timeoutNowEverSent;

    /** The last heartbeat at which the peers' disks did no better than the leader's, in ns. */
    private long levelAt;

    /** The last heartbeat at which the commit index had risen or was at the log's end, in ns. */
    private long committingAt;

    private long commitAtHeartbeat;

    /** A transfer in progress. It is aborted at {@code deadline}, in ns. */
    private record Attempt(ReplicaId target, long deadline, TransferCause cause) {}

    LeadershipTransfer(
            Raft raft, Leader leader, LeaderReads reads, Map<ReplicaId, Progress> peers) {
        this.raft = raft;
        this.leader = leader;
        this.reads = reads;
        this.peers = peers;
        this.levelAt = raft.now();
        this.committingAt = raft.now();
        this.succession = new Succession(raft, leader, peers);
    }

    /** Aborts a transfer whose target is no longer a voter. */
    void membersChanged() {
        if (attempt != null && !raft.configuration().isVoter(attempt.target)) {
            abort(attempt);
        }
    }

    void abortIfOverdue() {
        if (attempt != null && raft.now() - attempt.deadline >= 0) {
            abort(attempt);
        }
    }

    /** Returns the deadline of the transfer, or {@code other} if that comes first. */
    long nextTick(long other) {
        return attempt != null && attempt.deadline - other < 0 ? attempt.deadline : other;
    }

    /** Allows another TimeoutNow, and begins a transfer if another voter should lead. */
    void heartbeat() {
        timeoutNowSent = false;
        compareDisks();
        ReplicaId better = attempt == null ? betterLeader() : null;
        if (better != null) {
            begin(better, TransferCause.OTHER);
        }
        yieldToPriority();
    }

    /**
     * Notes whether the peers go on committing without the leader's disk. It is not enough that
     * they are ahead, because their last fsync may have ended just before all disks stalled.
     */
    private void compareDisks() {
        if (raft.commit() > commitAtHeartbeat || raft.commit() == raft.log().lastIndex()) {
            committingAt = raft.now();
        }
        commitAtHeartbeat = raft.commit();
        if (raft.commit() <= raft.log().durable()
                || raft.now() - committingAt > raft.settings().electionTimeout() / 2) {
            levelAt = raft.now();
        }
    }

    private void yieldToPriority() {
        succession.check();
        ReplicaId preferred = succession.preferred();
        boolean settled = leader.hasCommittedMembers() && !raft.configuration().isJoint();
        if (preferred != null && settled && attempt == null) {
            succession.tries(preferred);
            begin(preferred, TransferCause.PRIORITY);
        }
    }

    /**
     * Returns a successor if the local disk is stalled or full, or null to stay leader. Disks that
     * stall together, as on shared storage, are no reason for an election. Nor are disks that are
     * full together, because a successor could not commit the no-op that its reads need.
     */
    private @Nullable ReplicaId betterLeader() {
        DiskSpace space = raft.diskSpace();
        if (space.isFull(raft.self())
                && !Majority.reached(raft.configuration(), this::takesEntries)) {
            return null;
        }
        if (isDiskStalled() && raft.now() - levelAt > raft.settings().electionTimeout()) {
            return bestSuccessor(this::isAhead);
        }
        return space.isFull(raft.self())
                ? bestSuccessor(peer -> space.hasSpace(peer) && hasWholeLog(peer))
                : null;
    }

    /** A peer that lacks entries may have dropped them, before it reports its disk as full. */
    private boolean takesEntries(ReplicaId peer) {
        return !raft.diskSpace().isFull(peer) && hasWholeLog(peer) && leader.isPresent(peer);
    }

    /** Returns whether the local disk has stalled and the active peers alone form a quorum. */
    private boolean isDiskStalled() {
        return raft.outbox().diskLag(raft.now()) > raft.settings().electionTimeout()
                && Majority.reached(raft.configuration(), leader::isActive);
    }

    boolean isActive() {
        return attempt != null;
    }

    void begin(ReplicaId target, TransferCause cause) {
        raft.outbox()
                .event(new Event.LeadershipTransferBegun(
                        raft.term(),
                        target,
                        isDiskStalled(),
                        raft.diskSpace().isFull(raft.self()),
                        cause));
        attempt = new Attempt(target, raft.now() + raft.settings().electionTimeout(), cause);
        timeoutNowSent = false;
        timeoutNowEverSent = false;
    }

    private void abort(Attempt failed) {
        attempt = null;
        raft.outbox().event(new Event.LeadershipTransferFailed(raft.term(), failed.target));
    }

    /**
     * Returns whether the target of the last transfer was asked to campaign. That cannot be
     * recalled.
     */
    boolean hasAskedTarget() {
        return timeoutNowEverSent;
    }

    /** Returns whether a transfer is in progress and its target has been asked to campaign. */
    boolean hasSentTimeoutNow() {
        return attempt != null && timeoutNowEverSent;
    }

    /**
     * Sends TimeoutNow once the transfer target has the whole log (3.10). The message may be lost,
     * so it is repeated with each heartbeat.
     */
    void advance() {
        if (attempt != null && !timeoutNowSent && hasWholeLog(attempt.target)) {
            sendTimeoutNow(attempt.target);
            timeoutNowSent = true;
            timeoutNowEverSent = true;
        }
    }

    private boolean isAhead(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() > raft.log().durable();
    }

    private boolean hasWholeLog(ReplicaId peer) {
        Progress p = peers.get(peer);
        return p != null && p.match() == raft.log().lastIndex();
    }

    void sendTimeoutNow(ReplicaId successor) {
        reads.forgoLease();
        TransferCause cause = attempt == null ? TransferCause.OTHER : attempt.cause;
        raft.outbox().send(new Message.TimeoutNow(raft.self(), successor, raft.term(), cause));
    }

    /**
     * Returns the responsive voter with the highest priority among those that keep up, or else with
     * the highest match index, or null if there is none. A voter does not qualify if it is being
     * removed, or if it is rebuilding a lost log. One that could not win comes last.
     */
    @Nullable
    ReplicaId bestSuccessor() {
        return bestSuccessor(_ -> true);
    }

    private @Nullable ReplicaId bestSuccessor(Predicate<ReplicaId> fit) {
        ReplicaId able = furthest(fit.and(raft.priorities()::canLead));
        return able != null ? able : furthest(fit);
    }

    private @Nullable ReplicaId furthest(Predicate<ReplicaId> fit) {
        ReplicaId best = null;
        long furthest = -1;
        for (Map.Entry<ReplicaId, Progress> e : peers.entrySet()) {
            Progress p = e.getValue();
            if (leader.isActive(p)
                    && !p.isRebuilding()
                    && raft.configuration().isLastingVoter(e.getKey())
                    && fit.test(e.getKey())
                    && p.match() > furthest) {
                best = e.getKey();
                furthest = p.match();
            }
        }
        return best == null ? null : succession.orHigher(best, fit);
    }
}
