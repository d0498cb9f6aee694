package io.raftd.raft;

import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.ElectionResult.Refusal;
import io.raftd.raft.model.Event.LeaderContact;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The Raft role of a replica, with the state that is valid only in that role. A role change
 * replaces the object, so no stale state carries over.
 */
sealed interface Role permits Role.Follower, Role.PreCandidate, Role.Candidate, Leader {
    RoleName name();

    /** Returns the current leader, which may be this replica, or null if none is known. */
    default @Nullable ReplicaId leader() {
        return null;
    }

    /** Returns the time at which this role's next timer expires, in ns. */
    long nextTick();

    /** A replica that follows one leader, or waits for a leader to appear. */
    final class Follower implements Role {
        private final @Nullable ReplicaId leader;
        private final ArrayDeque<Forwarded> forwarded = new ArrayDeque<>();

        /** When the election timer expires, in ns. */
        long deadline;
        /** The index up to which the local log is known to match the leader's. */
        long verified;
        /** The highest heartbeat number (round) received from the leader. */
        long round;
        /** Whether a reply to the leader is due. It is sent once the term is durable. */
        boolean owesReply;
        /** When the last reply was sent to the leader, in ns. */
        long repliedAt;
        /** The last reply to the leader, or null if that was no rejection. */
        @Nullable
        AppendRejected rejection;
        /** The index up to which a lost log must be rebuilt. Null until the leader sends it. */
        @Nullable
        Long rebuiltAt;
        /** When to report a lost log to the leader again, in ns. Null before the first report. */
        @Nullable
        Long reportAgainAt;

        /**
         * The context (request id) of the last ReadIndex request sent to the leader. Such a request
         * asks up to which index this follower must apply the log before it serves a read.
         */
        private long asked = -1;
        /** When to retry the ReadIndex request, in ns. */
        private long askAgainAt;

        /**
         * A client read that is waiting for the leader's ReadIndex reply. Each read gets a higher
         * context than the read before it. A reply with context N covers all reads with contexts up
         * to N.
         */
        private record Forwarded(long context, long read) {}

        Follower(@Nullable ReplicaId leader, long deadline) {
            this.leader = leader;
            this.deadline = deadline;
        }

        @Override
        public RoleName name() {
            return RoleName.FOLLOWER;
        }

        @Override
        public @Nullable ReplicaId leader() {
            return leader;
        }

        @Override
        public long nextTick() {
            return hasForwarded() && askAgainAt - deadline < 0 ? askAgainAt : deadline;
        }

        void forward(long context, long read) {
            forwarded.add(new Forwarded(context, read));
        }

        private boolean hasForwarded() {
            return !forwarded.isEmpty();
        }

        /**
         * Returns whether to send a ReadIndex request for the waiting reads. A request is due if
         * none is in flight, or if the last request has timed out.
         */
        boolean mustAsk(long now) {
            return hasForwarded() && (forwarded.element().context > asked || now - askAgainAt >= 0);
        }

        /** Records one ReadIndex request for all waiting reads. Returns the request's context. */
        long ask(long againAt) {
            askAgainAt = againAt;
            asked = forwarded.getLast().context;
            return asked;
        }

        /** Removes and returns the waiting reads whose context is at most {@code context}. */
        List<Long> settled(long context) {
            List<Long> reads = new ArrayList<>();
            while (!forwarded.isEmpty() && forwarded.element().context <= context) {
                reads.add(forwarded.remove().read);
            }
            return reads;
        }

        List<Long> allForwarded() {
            return forwarded.stream().map(Forwarded::read).toList();
        }
    }

    /** The votes or pre-votes of one campaign. Each voter counts once. */
    final class Tally {
        /** When the campaign began, in ns. */
        final long since;
        /** When the campaign times out, in ns. */
        final long deadline;

        /** The candidate's last contact with a leader before the campaign. */
        final LeaderContact hearing;
        /** Whether the campaign is part of a leadership transfer. */
        final boolean transfer;

        final Set<ReplicaId> granted = new TreeSet<>();
        /**
         * Each voter's latest reason for refusing its vote. A voter that answered more than once
         * may appear both here and in {@link #granted}.
         */
        final Map<ReplicaId, VoteReason> refused = new TreeMap<>();

        Tally(long since, long deadline, LeaderContact hearing, boolean transfer) {
            this.since = since;
            this.deadline = deadline;
            this.hearing = hearing;
            this.transfer = transfer;
        }

        /** Returns the result of the election that {@code self} has won at time {@code now}. */
        ElectionResult won(ReplicaId self, long now) {
            List<Refusal> refusals = new ArrayList<>();
            refused.forEach((voter, reason) -> {
                if (!granted.contains(voter)) {
                    refusals.add(new Refusal(voter, reason));
                }
            });
            return new ElectionResult(
                    self,
                    List.copyOf(granted),
                    refusals,
                    hearing,
                    transfer,
                    (now - since) / 1_000_000);
        }
    }

    /**
     * A replica that asks whether it could win an election before it increments its term (Raft
     * dissertation 9.6).
     */
    record PreCandidate(Tally tally) implements Role {
        @Override
        public RoleName name() {
            return RoleName.PRECANDIDATE;
        }

        @Override
        public long nextTick() {
            return tally.deadline;
        }
    }

    /**
     * A replica that requests votes in its term. Its vote for itself counts only after that vote is
     * durable.
     */
    record Candidate(Tally tally) implements Role {
        @Override
        public RoleName name() {
            return RoleName.CANDIDATE;
        }

        @Override
        public long nextTick() {
            return tally.deadline;
        }
    }
}
