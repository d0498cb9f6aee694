package io.raftd.raft;

import io.raftd.raft.Message.LogEnd;
import io.raftd.raft.Message.LogLost;
import io.raftd.raft.Role.Follower;

import java.util.function.LongUnaryOperator;

/**
 * Recovers a replica that has lost all or part of its log but kept its term and vote. The replica
 * stores and acknowledges entries as usual. It neither votes nor campaigns until it again has every
 * entry that it may have acknowledged before the loss.
 *
 * <p>Rebuilding starts in two cases. An operator may have discarded a damaged log, which leaves a
 * flag on disk. Or the leader reports an acknowledged index that the local log lacks, because the
 * disk lost fsynced data or the directory was restored from an older copy.
 *
 * <p>The replica reports the loss to each leader that it follows, and the leader replies with its
 * last index. Rebuilding is complete when the local log is durable and matches the leader's up to
 * that index. This is safe for three reasons:
 *
 * <ul>
 *   <li>The replica kept its term, so the leader's term is at least that of every entry that the
 *       replica ever acknowledged.
 *   <li>The leader has all entries committed in earlier terms, because at least one of its voters
 *       had each of them. If that voter was this replica, it voted before the loss.
 *   <li>Entries acknowledged in the leader's own term were in the leader's log before it learned of
 *       the loss.
 * </ul>
 *
 * <p>The leader's commit index would not be a safe target, because an acknowledgement from before
 * the loss may still be in flight. A reply about an earlier loss is not safe either, because the
 * replica may have acknowledged more since. A nonce identifies the right reply (Liskov and Cowling,
 * Viewstamped Replication Revisited, 4.3).
 */
final class Rebuilding {
    private final Raft raft;
    private final LongUnaryOperator randomness;
    private long nonce;
    private boolean inProgress;

    /** Whether the log has caught up, but the rebuilding flag on disk is not yet cleared. */
    private boolean complete;

    Rebuilding(Raft raft, boolean inProgress, LongUnaryOperator randomness) {
        this.raft = raft;
        this.randomness = randomness;
        this.inProgress = inProgress;
        this.nonce = inProgress ? randomness.applyAsLong(Long.MAX_VALUE) : 0;
    }

    /** Starts rebuilding, because some entries up to {@code acknowledged} are missing. */
    void begin(Follower f, long acknowledged) {
        if (inProgress && !complete) {
            return;
        }
        nonce = randomness.applyAsLong(Long.MAX_VALUE);
        inProgress = true;
        complete = false;
        f.rebuiltAt = null;
        f.reportAgainAt = null;
        raft.outbox().rebuilding(true);
        raft.outbox()
                .event(new Event.EntriesLost(
                        raft.term(), acknowledged, raft.log().lastIndex()));
    }

    /** Returns true until the log has caught up and the rebuilding flag is durably cleared. */
    boolean isInProgress() {
        return inProgress;
    }

    /**
     * Reports the loss once per heartbeat interval until the leader replies, then checks whether
     * the log has caught up. The target index is valid for only one leader. It is therefore kept in
     * the {@link Follower}, which is replaced when the leader changes.
     */
    void flush(Follower f, ReplicaId leader) {
        if (!inProgress || complete) {
            return;
        }
        if (f.rebuiltAt == null) {
            if (f.reportAgainAt == null || raft.now() - f.reportAgainAt >= 0) {
                f.reportAgainAt = raft.now() + raft.settings().heartbeat();
                raft.outbox().send(new LogLost(raft.self(), leader, raft.term(), nonce));
            }
        } else if (Math.min(f.verified, raft.log().durable()) >= f.rebuiltAt) {
            complete = true;
            raft.outbox().rebuilding(false);
        }
    }

    /**
     * Records the leader's last index. Returns false if the reply is stale or from another node.
     */
    boolean receive(Follower f, LogEnd m) {
        if (!inProgress
                || m.nonce() != nonce
                || m.term() != raft.term()
                || !m.from().equals(f.leader())) {
            return false;
        }
        f.rebuiltAt = f.rebuiltAt == null ? m.lastIndex() : Math.min(f.rebuiltAt, m.lastIndex());
        return true;
    }

    /** Finishes rebuilding if the write that clears the flag has become durable. */
    void persisted() {
        if (inProgress && raft.outbox().isRebuiltDurable()) {
            inProgress = false;
            complete = false;
            raft.outbox().event(new Event.Rebuilt(raft.term(), raft.log().durable()));
        }
    }
}
