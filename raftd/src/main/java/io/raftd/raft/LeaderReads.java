package io.raftd.raft;

import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Confirms linearizable reads on the leader. Before granting a read, the leader must know that it
 * has not been replaced. To find out, it starts a round: it sends a numbered heartbeat, and the
 * followers echo the number.
 *
 * <p>Normally a read waits for a new round to start and for a quorum to answer (Raft dissertation
 * 6.4). With a {@link ReadLease}, a voter that answers a round promises not to elect another leader
 * for a fixed time (6.4.1). Once a quorum has answered, the leader can grant reads during that time
 * without a new round.
 */
final class LeaderReads {
    private final Raft raft;
    private final Leader leader;
    private final Queue queue = new Queue();
    private long round;
    /**
     * The start time, in ns, of the last round that renewed the read lease. It is null if there is
     * no such round.
     */
    private @Nullable Long leasedAt;

    private boolean leaseForgone;

    /**
     * The origin of a read.
     *
     * @param peer the follower that forwarded the read, or null for a local read
     * @param token the id of the follower's request, or of the local read
     */
    record Reader(@Nullable ReplicaId peer, long token) {}

    /**
     * A round that awaits a quorum.
     *
     * @param at the start of the round, in ns
     * @param index the commit index at the start of the round. The log must be applied up to this
     *     index before the round's reads are served.
     */
    record Round(long number, long at, long index, List<Reader> readers) {}

    LeaderReads(Raft raft, Leader leader) {
        this.raft = raft;
        this.leader = leader;
    }

    /** Returns the current round number, which every AppendEntries carries. */
    long round() {
        return round;
    }

    void add(Reader reader) {
        if (isLeased()) {
            raft.answer(reader, raft.commit());
        } else {
            queue.add(reader);
        }
    }

    private boolean isLeased() {
        ReadLease lease = raft.configuration().lease();
        return lease != null
                && leasedAt != null
                && raft.now() - leasedAt < lease.trusted()
                && !leaseForgone;
    }

    /**
     * Returns whether to start a round for the waiting reads. A new leader's commit index may be
     * stale, so no round starts until the leader has committed an entry of its own term.
     */
    boolean wantRound() {
        return queue.hasWaiting() && leader.hasCommittedOwn();
    }

    /** Returns whether every heartbeat should start a round to renew the lease. */
    boolean wantRoundEachHeartbeat() {
        return raft.configuration().lease() != null && leader.hasCommittedOwn();
    }

    /** Starts a round for all waiting reads. */
    void begin() {
        round++;
        queue.begin(round, raft.now(), raft.commit());
    }

    /** Grants the reads of every round that a quorum has answered, and renews the lease. */
    void settle() {
        Round next = queue.confirmed(this::isAnswered);
        while (next != null) {
            if (isRenewal(next.number())) {
                leasedAt = next.at();
            }
            long index = next.index();
            next.readers().forEach(reader -> raft.answer(reader, index));
            next = queue.confirmed(this::isAnswered);
        }
    }

    private boolean isAnswered(long number) {
        return Majority.reached(raft.configuration(), replica -> hasAnswered(replica, number));
    }

    /**
     * Returns whether the round renews the lease. The lease is a setting in the cluster
     * configuration. A renewal has two conditions. First, that configuration must be committed.
     * Second, a quorum of voters must have answered the round and stored the configuration durably.
     *
     * <p>Without a durable copy, a follower could restart, forget the lease and vote too early. The
     * leader's own copy of the configuration need not be durable, because a restarted leader no
     * longer uses the lease.
     */
    private boolean isRenewal(long number) {
        return raft.configuration().lease() != null
                && leader.hasCommittedMembers()
                && Majority.reached(
                        raft.configuration(),
                        replica -> hasAnswered(replica, number)
                                && (replica.equals(raft.self()) || leader.followsMembers(replica)));
    }

    private boolean hasAnswered(ReplicaId replica, long number) {
        Progress p = leader.progress(replica);
        return replica.equals(raft.self()) || p != null && p.round() >= number;
    }

    /** Invalidates the lease, because the voters that renewed it may no longer be a quorum. */
    void membersChanged() {
        leasedAt = null;
    }

    /**
     * Gives up the lease for the rest of the term. The leader must give it up when it sends a
     * TimeoutNow to transfer leadership (3.10). That message starts an election despite the lease.
     * The message may arrive arbitrarily late, so the lease is not safe again in this term.
     */
    void forgoLease() {
        leaseForgone = true;
    }

    /** Fails all pending reads when the leader steps down. */
    void abandon() {
        queue.abandon().forEach(reader -> raft.answer(reader, null));
    }

    /**
     * The queue of pending reads. A read first waits for a round to start, and then for a quorum to
     * answer that round.
     */
    static final class Queue {
        private final List<Reader> waiting = new ArrayList<>();
        private final ArrayDeque<Round> rounds = new ArrayDeque<>();

        /**
         * Adds a read. If an older request from the same follower is still waiting for a round,
         * that request is dropped. The reply to the new request answers the older request too.
         */
        void add(Reader reader) {
            ReplicaId peer = reader.peer();
            if (peer != null) {
                waiting.removeIf(earlier -> peer.equals(earlier.peer));
            }
            waiting.add(reader);
        }

        boolean hasWaiting() {
            return !waiting.isEmpty();
        }

        /** Assigns all waiting reads to a new round. */
        void begin(long number, long at, long commit) {
            rounds.add(new Round(number, at, commit, List.copyOf(waiting)));
            waiting.clear();
        }

        /** Removes and returns the oldest round if a quorum has answered it, else returns null. */
        @Nullable
        Round confirmed(LongPredicate answeredByQuorum) {
            Round next = rounds.peek();
            return next != null && answeredByQuorum.test(next.number) ? rounds.remove() : null;
        }

        /** Removes and returns all pending reads. */
        List<Reader> abandon() {
            List<Reader> all = new ArrayList<>();
            rounds.forEach(round -> all.addAll(round.readers));
            all.addAll(waiting);
            rounds.clear();
            waiting.clear();
            return all;
        }
    }
}
