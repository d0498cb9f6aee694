package io.raftd.node;

import io.raftd.node.StateMachine.Answer;
import io.raftd.node.StateMachine.Query;
import io.raftd.node.StateMachine.Result;
import io.raftd.raft.Configuration;
import io.raftd.raft.Entry;
import io.raftd.raft.Message;
import io.raftd.raft.ReplicaId;
import io.raftd.raft.Snapshot;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What can happen to a node. */
public sealed interface Input {
    /** An input from a client, which gets exactly one reply. */
    sealed interface Request extends Input {
        Reply<?> reply();
    }

    /** A message of another replica, its entries verified. */
    record Received(Message message) implements Input {}

    /** Bytes of a message of another replica have come, and the rest is under way. */
    record Receiving(ReplicaId from) implements Input {}

    /** A message about the cluster's birth. */
    record ReceivedBootstrap(BootstrapMessage message) implements Input {}

    /**
     * A command for the replicated state machine.
     *
     * @param featureLevel that all members must support to carry it out
     */
    record Propose(byte[] command, int featureLevel, Reply<Result> reply) implements Request {
        /** A command that every release knows. */
        public Propose(byte[] command, Reply<Result> reply) {
            this(command, Configuration.FIRST_LEVEL, reply);
        }

        /** Of the entry that it becomes. */
        int bytes() {
            return Entry.HEADER + command.length;
        }
    }

    /**
     * A question to the state machine: linearizable, or, when stale, of whatever state this node
     * has.
     */
    record Read(Query query, boolean stale, Reply<Answer> reply) implements Request {}

    /**
     * Hand leadership to the named node, or, when null, to the best follower. Answers with the term
     * that it leads then; refused when in the end another leads.
     */
    record TransferLeadership(@Nullable String target, Reply<Long> reply) implements Request {}

    /**
     * Change who takes part; answers when that is committed.
     *
     * @param ifConfig only while the configuration in force has this index; null: whichever it has
     * @param dryRun plan and check it, and do nothing
     * @param force without the check for a live quorum
     */
    record ChangeMembers(
            MembershipChange change,
            @Nullable Long ifConfig,
            boolean dryRun,
            boolean force,
            Reply<MembershipOutcome> reply)
            implements Request {}

    /**
     * Take a snapshot of what is applied now, unless the newest one stands at {@code enough} or
     * later; answers with the newest there is then. So it may be asked again without taking
     * another.
     */
    record TakeSnapshot(long enough, Reply<Snapshot> reply) implements Request {
        /** Of what is applied now, whatever there is already. */
        public TakeSnapshot(Reply<Snapshot> reply) {
            this(Long.MAX_VALUE, reply);
        }
    }

    /**
     * Bytes {@code offset} and following of the stored snapshot at an index and term, at most so
     * many, fewer only at its end. It is kept for a while after each read, if not too many others
     * are; NOT_FOUND when it is gone.
     */
    record ReadSnapshot(long index, long term, long offset, int maxBytes, Reply<SnapshotPart> reply)
            implements Request {}

    /**
     * The leader is to send its newest snapshot to the peer of that id, and disk unless null, which
     * has not acknowledged all that is in it. Answered at once; asked again, it tells whether that
     * is so now.
     */
    record SendSnapshot(String node, @Nullable UUID disk, Reply<SnapshotSendResult> reply)
            implements Request {}

    /**
     * A member says that the cluster, as it knows by a committed configuration, has removed this
     * replica.
     */
    record Removed(String byWhom) implements Input {}

    /** A replica of this cluster has said this of itself in a handshake. */
    record Met(ReplicaId replica, PeerCapabilities capabilities) implements Input {}

    /** The connection to a replica was reset, and a new one refused. */
    record Gone(ReplicaId replica) implements Input {}

    /** Stored entries from an index on, at most so many bytes; see {@link Storage#read}. */
    record ReadLog(long from, int maxBytes, Reply<List<Entry>> reply) implements Request {}

    /**
     * The disk executor finished something; the effect tells the node, or throws what made it fail.
     */
    record Completed(Runnable effect) implements Input {}
}
