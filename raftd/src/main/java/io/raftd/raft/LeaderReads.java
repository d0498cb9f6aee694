package io.raftd.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * How a leader answers reads. It still leads when a quorum has answered a round that began after
 * the read came (6.4); or when a quorum has answered one that began less than a {@link ReadLease}
 * ago, for these voters elect nobody else so soon (6.4.1).
 */
final class LeaderReads {
    private final Raft raft;
    private final Leader leader;
    private final Queue queue = new Queue();
    private long round;
    /** When the latest round began that renewed the lease, in ns; null: none has yet. */
    private @Nullable Long leasedAt;

    private boolean leaseForgone;

    /**
     * Who asked: this node when peer is null. The token is the read's number here, or the
     * follower's context.
     */
    record Reader(@Nullable ReplicaId peer, long token) {}

    /**
     * Readers, if any, that may read at {@code index} once a quorum has answered round
     * {@code number}, which began at {@code at} ns.
     */
    record Round(long number, long at, long index, List<Reader> readers) {}

    LeaderReads(Raft raft, Leader leader) {
        this.raft = raft;
        this.leader = leader;
    }

    /** The round that is told with every AppendEntries. */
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
     * Before an entry of its own term is committed, a leader may not know the newest commit index,
     * and no round is of use to reads.
     */
    boolean wantRound() {
        return queue.hasWaiting() && leader.hasCommittedOwn();
    }

    /** A heartbeat is to be a round, which renews the lease. */
    boolean wantRoundEachHeartbeat() {
        return raft.configuration().lease() != null && leader.hasCommittedOwn();
    }

    /** The round that begins now is for all that wait. */
    void begin() {
        round++;
        queue.begin(round, raft.now(), raft.commit());
    }

    /** Answers those whose round a quorum has answered. */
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
     * The lease is committed, and a quorum has answered that has on its disks what binds it: others
     * would be free to elect another leader, at the latest after a restart. The leader itself is
     * bound by nothing, for without it there is nobody to rely on the lease.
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

    /** Who answered earlier rounds is not the quorum that counts now. */
    void membersChanged() {
        leasedAt = null;
    }

    /** A peer was asked to campaign, and may do so whenever that reaches it (3.10). */
    void forgoLease() {
        leaseForgone = true;
    }

    /** Every read that has no answer yet fails with the leadership. */
    void abandon() {
        queue.abandon().forEach(reader -> raft.answer(reader, null));
    }

    /**
     * Linearizable reads at the leader (6.4). A read is noted with the commit index once the leader
     * has committed an entry of its own term, and confirmed when a quorum has answered a round that
     * began after it was noted.
     */
    static final class Queue {
        private final List<Reader> waiting = new ArrayList<>();
        private final ArrayDeque<Round> rounds = new ArrayDeque<>();

        /** The answer to what a follower asks now answers what it asked before. */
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

        /** All that wait take part in the round that begins now. */
        void begin(long number, long at, long commit) {
            rounds.add(new Round(number, at, commit, List.copyOf(waiting)));
            waiting.clear();
        }

        /** Takes out the next round when it is confirmed, else null. */
        @Nullable
        Round confirmed(LongPredicate answeredByQuorum) {
            Round next = rounds.peek();
            return next != null && answeredByQuorum.test(next.number) ? rounds.remove() : null;
        }

        /** Everybody who has no answer yet. */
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
