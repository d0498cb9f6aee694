package io.raftd.raft;

import io.raftd.raft.Role.Follower;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message.LogEnd;
import io.raftd.raft.model.Message.LogLost;
import io.raftd.raft.model.ReplicaId;

import java.util.function.LongUnaryOperator;

/**
 * Recovers a replica that has lost all or part of its log but kept its term and vote. The replica
 * stores and acknowledges entries as usual. But it neither votes nor campaigns until it has
 * recovered every entry that it may have acknowledged before the loss.
 *
 * <p>Rebuilding starts in two cases. In the first case, an operator has discarded a damaged log.
 * Doing so sets a flag on disk, the <i>rebuilding flag</i>. In the second case, the leader reports
 * that this replica has acknowledged an entry, but the local log lacks that entry. The second case
 * arises if the disk lost fsynced data or the data directory was restored from an older copy.
 *
 * <p>The replica reports the loss to each leader that it follows, and the leader replies with its
 * own last index, the <i>target</i>. Rebuilding is complete when the local log is durable and
 * matches the leader's log up to the target. This is safe for three reasons:
 *
 * <ul>
 *   <li>The replica kept its term, so it never acknowledged an entry from a term later than the
 *       leader's.
 *   <li>The leader has all entries that were committed in earlier terms. For each such entry, at
 *       least one replica held the entry when it voted for the leader. This is also true if that
 *       voter was this replica, because it can only have voted before the loss.
 *   <li>Entries acknowledged in the leader's own term were in the leader's log before the leader
 *       learned of the loss.
 * </ul>
 *
 * <p>The leader's commit index would not be a safe target. An acknowledgement from before the loss
 * may still be in flight, and could commit further entries when it arrives.
 *
 * <p>A replica can lose its log more than once. The target for an earlier loss is not safe for a
 * later loss, because the replica may have acknowledged more entries in between. A nonce therefore
 * ties each reply to one loss (Liskov and Cowling, Viewstamped Replication Revisited, 4.3).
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
     * Reports the loss once per heartbeat interval until the leader replies with a target index.
     * After the reply, checks whether the log has reached the target. A target is valid only under
     * the leader that sent it. The target is therefore kept in the {@link Follower}, which is
     * replaced when the leader changes.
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
     * Records the leader's last index as the target. Returns false if the reply is stale or does
     * not come from the current leader.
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
