package io.raftd.node.port;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Query;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** An event for a node to process: a peer's message, a client's request or a finished disk job. */
public sealed interface Input {
    /** An input that a node can process only once it belongs to a cluster. */
    sealed interface ForMember extends Input {}

    /** An input from a client. Every request gets exactly one reply. */
    sealed interface Request extends ForMember {
        Reply<?> reply();
    }

    /** A message from another replica. Its entries have already been verified. */
    record Received(Message message) implements ForMember {}

    /** Part of a message from another replica has arrived, and the rest is still in transit. */
    record Receiving(ReplicaId from) implements ForMember {}

    /** A message about forming or joining the cluster. */
    record ReceivedBootstrap(BootstrapMessage message) implements Input {}

    /**
     * A command for the replicated state machine.
     *
     * @param visits how many keys the command visits, or 0 if its size bounds its work
     * @param client who takes turns with other clients, such as a connection
     * @param waitedNs how long the command has waited before, such as at the follower that has
     *     forwarded it. It keeps that lead over later commands.
     */
    record Propose(byte[] command, long visits, Object client, long waitedNs, Reply<Result> reply)
            implements Request {
        private enum Shared {
            ORDINARY,
            URGENT
        }

        public Propose(byte[] command, Reply<Result> reply) {
            this(command, 0, Shared.ORDINARY, 0, reply);
        }

        /** Creates a proposal that need not wait for its turn, such as a lease's renewal. */
        public static Propose urgent(byte[] command, Reply<Result> reply) {
            return new Propose(command, 0, Shared.URGENT, 0, reply);
        }

        /** Returns the size of the log entry that will hold the command. */
        public int bytes() {
            return Entry.HEADER + command.length;
        }

        /**
         * Returns the work of storing and applying the command, in the unit of {@link WorkBudget}.
         */
        public long cost() {
            return bytes() + visits * WorkBudget.KEY;
        }

        public boolean isUrgent() {
            return client == Shared.URGENT;
        }
    }

    /**
     * A query of the state machine. It is linearizable unless {@code stale} is set. A stale read
     * uses this node's current state.
     *
     * @param executor runs the query on the event loop, at any time after the state is recent
     *     enough for it
     */
    record Read(Query query, boolean stale, Reply<Answer> reply, Executor executor)
            implements Request {}

    /**
     * Transfers leadership to {@code target}, or to the best follower if the target is null. The
     * reply is the new leader's term. The request is refused if a different node ends up as leader.
     */
    record TransferLeadership(@Nullable String target, Reply<Long> reply) implements Request {}

    /**
     * Changes the membership. The reply is sent when the change is committed.
     *
     * @param ifConfig the log index that the current configuration must have for the change to be
     *     made, or null to skip this check
     * @param dryRun whether to plan and check the change without making it
     * @param force whether to skip the check that a quorum is reachable
     */
    record ChangeMembers(
            MembershipChange change,
            @Nullable Long ifConfig,
            boolean dryRun,
            boolean force,
            Reply<MembershipOutcome> reply)
            implements Request {}

    /**
     * Takes a snapshot of the applied state, and replies with the newest snapshot. The parameter
     * {@code enough} is the lowest snapshot index that satisfies the client. An existing snapshot
     * with at least that index is reused, so a retry does not take a second snapshot.
     *
     * <p>If {@code early} is set, the reply may be a snapshot that the node has only begun to
     * write. Its digest is empty and its size is an estimate. A {@link ReadSnapshot} of it gets no
     * bytes until all the requested ones are written.
     */
    record TakeSnapshot(long enough, boolean early, Reply<Snapshot> reply) implements Request {
        public TakeSnapshot(long enough, Reply<Snapshot> reply) {
            this(enough, false, reply);
        }

        /** Requests a snapshot that includes everything applied so far. */
        public TakeSnapshot(Reply<Snapshot> reply) {
            this(Long.MAX_VALUE, reply);
        }
    }

    /**
     * Reads {@code maxBytes} bytes of a stored snapshot, starting at {@code offset}. The reply has
     * fewer bytes if the end of the snapshot is reached. Each request protects the snapshot from
     * deletion for a while, unless too many snapshots are protected already. The request is refused
     * with NOT_FOUND if the snapshot is gone.
     */
    record ReadSnapshot(long index, long term, long offset, int maxBytes, Reply<SnapshotPart> reply)
            implements Request {}

    /**
     * Asks the leader to send its newest snapshot to a peer. Nothing is sent if the peer has
     * already acknowledged all entries that the snapshot covers. The reply does not wait for the
     * transfer. Clients repeat the request to learn whether the peer has caught up.
     *
     * @param disk the id of the peer's data directory, or null to match the peer by node id alone
     */
    record SendSnapshot(String node, @Nullable UUID disk, Reply<SnapshotSendResult> reply)
            implements Request {}

    /**
     * Asks the leader for a {@link ForcedInstall}, or repeats that demand.
     *
     * @param barrier 0, or the barrier of the demand that is repeated
     */
    record ForceSnapshot(String node, @Nullable UUID disk, long barrier, Reply<ForcedInstall> reply)
            implements Request {}

    /**
     * Asks the leader whether a member could go on from a snapshot file of some cluster.
     *
     * @param member the member whose offer of that file the leader is to wait for, or null
     */
    record ConfirmSnapshot(
            UUID cluster, Snapshot file, @Nullable String member, Reply<Snapshot> reply)
            implements Request {}

    /**
     * A step in the upload of a snapshot file. A node that waits to be added takes it too.
     *
     * @param offset where {@code bytes} belong. They are dropped unless the node has all before.
     */
    record UploadSnapshot(
            UUID cluster,
            Snapshot file,
            Step step,
            long offset,
            byte[] bytes,
            Reply<UploadStatus> reply)
            implements Input {
        /** What the request asks for. */
        public enum Step {
            /** Only asks whether the node would take the file. */
            PLAN,
            /** Makes the node expect the file, in place of any other. */
            BEGIN,
            /** Brings bytes, or none. It is refused with NOT_FOUND if the upload has lapsed. */
            CONTINUE
        }
    }

    /** A member reports that a committed configuration has removed this replica. */
    record Removed(String byWhom) implements ForMember {}

    /** A replica of this cluster has reported its health. */
    record Reported(ReplicaId replica, PeerHealth health) implements ForMember {}

    /** A replica of this cluster has reported its capabilities in a handshake. */
    record Met(ReplicaId replica, PeerCapabilities capabilities) implements ForMember {}

    /**
     * A replica's process seems to have exited. The connection to the replica was reset, and
     * reconnecting failed with "connection refused".
     */
    record Gone(ReplicaId replica) implements ForMember {}

    /** Verifies a part of the stored log. The reply is the index at which to go on. */
    record VerifyLog(long from, Reply<Long> reply) implements Request {}

    /** Reads stored log entries, starting at index {@code from}. See {@link Storage#read}. */
    record ReadLog(long from, int maxBytes, Reply<List<Entry>> reply) implements Request {}

    /**
     * A disk job has finished. {@code effect} delivers the job's result or throws its exception.
     */
    record Completed(Runnable effect) implements Input {}
}
