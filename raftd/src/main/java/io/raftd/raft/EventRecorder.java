package io.raftd.raft;

import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.LeaderContact;
import io.raftd.raft.model.Event.StepDownReason;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Emits the diagnostic {@link Event}s that explain why the leader changed. To fill in these events,
 * the recorder remembers the last contact with a leader and the time when the quorum was lost. This
 * state never affects the Raft algorithm.
 */
final class EventRecorder {
    private final Raft raft;
    private @Nullable ReplicaId lastLeader;
    private boolean gone;
    private @Nullable Long quorumLostAt;

    /** When this replica last heard from a leader, started, or stepped down, in ns. */
    private long since;

    /** When this replica last led, or heard a leader in a message that cannot be old. */
    private @Nullable Long ledAt;

    /** The messages that are read before this time may have waited during a pause. */
    private long awakeAt;

    EventRecorder(Raft raft, long now) {
        this.raft = raft;
        this.since = now;
        this.awakeAt = now;
    }

    /** Records the start of a turn, after a paused leader has checked its quorum. */
    void advanced(boolean paused) {
        if (paused) {
            awakeAt = raft.now() + raft.settings().electionTimeout() / 4;
        }
        if (raft.role() instanceof Leader) {
            ledAt = raft.now();
        }
    }

    void heard(ReplicaId leader) {
        lastLeader = leader;
        gone = false;
        since = raft.now();
        if (raft.now() - awakeAt >= 0) {
            ledAt = raft.now();
        }
    }

    /** Records that the last leader's process has exited. */
    void gone() {
        gone = true;
    }

    /** Returns the last contact with a leader. A leader reports contact with itself, 0 ms ago. */
    LeaderContact hearing() {
        if (raft.self().equals(raft.leader())) {
            return new LeaderContact(raft.self(), 0, false);
        }
        return new LeaderContact(lastLeader, (raft.now() - since) / 1_000_000, gone);
    }

    void quorumLost(List<ReplicaId> silent) {
        quorumLostAt = raft.now();
        raft.outbox().event(new Event.QuorumLost(raft.term(), silent));
    }

    /** Reports that this leader stepped down. {@code to} is the likely successor, if any. */
    void steppedDown(StepDownReason reason, @Nullable ReplicaId to) {
        lastLeader = null;
        gone = false;
        since = raft.now();
        raft.outbox().event(new Event.SteppedDown(raft.term(), reason, to));
    }

    /**
     * Reports an election result found in a newly appended no-op entry. Each leader stores its
     * election result in the no-op that opens its term.
     */
    void learned(Entry noop) {
        ElectionResult result = ElectionResult.of(noop);
        if (result != null) {
            raft.outbox().event(new Event.ElectionLearned(noop.term(), noop.wallTimeMs(), result));
        }
    }

    /** Reports a new leader, which may be this replica. Null means that no leader is known. */
    void leaderChanged(@Nullable ReplicaId leader) {
        Long leaderlessMs = ledAt == null ? null : (Long) ((raft.now() - ledAt) / 1_000_000);
        raft.outbox().event(new Event.LeaderChanged(raft.term(), leader, leaderlessMs));
        if (leader != null && quorumLostAt != null) {
            long lostMs = (raft.now() - quorumLostAt) / 1_000_000;
            raft.outbox().event(new Event.QuorumRegained(raft.term(), lostMs));
            quorumLostAt = null;
        }
    }
}
