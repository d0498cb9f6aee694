package io.raftd.raft.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Raft protocol message between two replicas. The protocol stays safe if messages are lost,
 * duplicated, delayed or reordered. Section numbers refer to the Raft dissertation.
 */
public sealed interface Message {
    ReplicaId from();

    ReplicaId to();

    /**
     * Returns the sender's term. For a {@link PreVote}, returns the term of the planned campaign.
     */
    long term();

    /**
     * Asks whether the receiver would vote for the sender in {@code term}. The request does not
     * change any node's term (9.6).
     */
    record PreVote(ReplicaId from, ReplicaId to, long term, long lastIndex, long lastTerm)
            implements Message {}

    /**
     * Answers a {@link PreVote}.
     *
     * @param term the voter's current term
     * @param campaign the term that the request asked about
     */
    record PreVoteReply(ReplicaId from, ReplicaId to, long term, long campaign, VoteReason reason)
            implements Message {}

    /**
     * Asks for the receiver's vote (3.4).
     *
     * @param transfer whether the leader requested this campaign. If so, the receiver may vote
     *     although it has recently heard from the leader (3.10).
     * @param cause why the leader requested it
     */
    record RequestVote(
            ReplicaId from,
            ReplicaId to,
            long term,
            long lastIndex,
            long lastTerm,
            boolean transfer,
            TransferCause cause)
            implements Message {}

    /**
     * Answers a {@link RequestVote}. {@code term} is the voter's term, which may differ from the
     * request's.
     */
    record VoteReply(ReplicaId from, ReplicaId to, long term, VoteReason reason)
            implements Message {}

    /**
     * Replicates log entries (3.5). Without entries, the message serves as a heartbeat.
     *
     * @param round the number of the leader's latest heartbeat round in this term. A round is a
     *     numbered heartbeat to all followers. Followers echo the number to confirm that the sender
     *     was still the leader when the round began (6.4).
     * @param clusterTimeMs the leader's reading of the cluster's monotonic clock
     * @param acknowledged the highest index that the receiver is known to have acknowledged. If the
     *     receiver's log does not reach this index, the receiver has lost data.
     * @param previousCrc the CRC of the entry at prevIndex, or null if the leader does not have
     *     that CRC in memory
     * @param entries consecutive entries after prevIndex. Their terms never decrease and never
     *     exceed {@code term}. The decoder must check these conditions.
     */
    record AppendEntries(
            ReplicaId from,
            ReplicaId to,
            long term,
            long prevIndex,
            long prevTerm,
            long commit,
            long round,
            long clusterTimeMs,
            long acknowledged,
            @Nullable Integer previousCrc,
            List<Entry> entries)
            implements Message {
        public AppendEntries {
            if (!entries.isEmpty()) {
                previousCrc = entries.getFirst().previousCrc();
            }
        }

        public AppendEntries withoutEntries() {
            return new AppendEntries(
                    from,
                    to,
                    term,
                    prevIndex,
                    prevTerm,
                    commit,
                    round,
                    clusterTimeMs,
                    acknowledged,
                    previousCrc,
                    List.of());
        }
    }

    /**
     * Acknowledges entries, a heartbeat or an installed snapshot.
     *
     * @param match the index up to which the sender's log is durable and matches the leader's
     * @param round the highest round that the sender has received
     * @param full whether the sender's disk is full
     * @param priority the sender's leader priority
     */
    record AppendReply(
            ReplicaId from,
            ReplicaId to,
            long term,
            long match,
            long round,
            boolean full,
            int priority)
            implements Message {
        /** The priority of a replica that has none configured. */
        public static final int DEFAULT_PRIORITY = 50;
    }

    /**
     * Rejects an {@link AppendEntries} whose prevIndex and prevTerm do not match the follower's
     * log. This message is also the reply to a leader with a stale term. In that case only
     * {@code term} matters.
     *
     * @param hintIndex the highest index at which the logs can still match (3.5, fast
     *     backtracking). To find this index, the follower searches back from prevIndex for an entry
     *     whose term is at most prevTerm.
     * @param hintTerm the term of the entry at {@code hintIndex}
     * @param rebuilding whether the follower has lost its log. If so, it may reject entries that it
     *     acknowledged earlier.
     */
    record AppendRejected(
            ReplicaId from,
            ReplicaId to,
            long term,
            long prevIndex,
            long hintIndex,
            long hintTerm,
            long round,
            boolean rebuilding)
            implements Message {
        /** Creates a rejection from a replica that has not lost its log. */
        public AppendRejected(
                ReplicaId from,
                ReplicaId to,
                long term,
                long prevIndex,
                long hintIndex,
                long hintTerm,
                long round) {
            this(from, to, term, prevIndex, hintIndex, hintTerm, round, false);
        }
    }

    /**
     * Carries one chunk of a snapshot (5.3). The chunk starts at {@code offset}. The snapshot
     * replaces entries that the leader has compacted away. The leader sends an empty chunk to ask
     * how many bytes the receiver already has.
     *
     * @param sent how many bytes the leader has sent with this message
     * @param priorDigest the leader's digest before the barrier of a forced install, or 0
     */
    record InstallSnapshot(
            ReplicaId from,
            ReplicaId to,
            long term,
            Snapshot snapshot,
            long offset,
            byte[] bytes,
            long sent,
            long priorDigest)
            implements Message {

        @Override
        public String toString() {
            return "InstallSnapshot[from=%s, to=%s, term=%d, %s, offset=%d, bytes=%d]"
                    .formatted(from, to, term, snapshot, offset, bytes.length);
        }
    }

    /**
     * Reports that the sender has the first {@code offset} bytes of a snapshot. A completed
     * installation is reported with an {@link AppendReply} instead.
     *
     * @param sent repeats {@link InstallSnapshot#sent}
     * @param complete whether the sender has committed the snapshot's index, and takes no chunk
     */
    record InstallReply(
            ReplicaId from,
            ReplicaId to,
            long term,
            long index,
            long snapshotTerm,
            long offset,
            long sent,
            boolean complete)
            implements Message {}

    /**
     * Reports that the sender is getting a snapshot from an operator's file. If the leader has
     * committed the snapshot's last entry, it confirms that with empty {@link InstallSnapshot}
     * messages, and sends no snapshot of its own while the offer is repeated.
     */
    record SnapshotOffer(ReplicaId from, ReplicaId to, long term, Snapshot snapshot)
            implements Message {}

    /** Asks the target of a leadership transfer to start an election immediately (3.10). */
    record TimeoutNow(ReplicaId from, ReplicaId to, long term, TransferCause cause)
            implements Message {}

    /**
     * Asks the leader for a read index, so that a follower can serve reads itself (6.4).
     * {@code context} is a request number, which the reply echoes.
     */
    record ReadIndexRequest(ReplicaId from, ReplicaId to, long term, long context)
            implements Message {}

    /**
     * Answers the follower's read requests up to and including {@code context}.
     *
     * @param index the index that the follower must apply before it serves the reads, or null if
     *     the sender cannot confirm that it is the leader
     */
    record ReadIndexReply(
            ReplicaId from,
            ReplicaId to,
            long term,
            long context,
            @Nullable Long index) implements Message {}

    /**
     * Reports that a follower has lost its log, and asks for the leader's last index. The reply
     * echoes the random {@code nonce}, so the follower can recognize and ignore a late reply to a
     * report of an earlier loss.
     */
    record LogLost(ReplicaId from, ReplicaId to, long term, long nonce) implements Message {}

    /** Answers a {@link LogLost} with the leader's last index at the time the request arrived. */
    record LogEnd(ReplicaId from, ReplicaId to, long term, long nonce, long lastIndex)
            implements Message {}
}
