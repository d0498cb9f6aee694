package io.raftd.node.port;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A message that helps a node to form, join or find a cluster. It is sent to an address. */
public sealed interface BootstrapMessage {
    ReplicaId from();

    /** Returns the address at which the sender can be reached. */
    String address();

    /**
     * Announces the sender. A greeting has two uses. Empty nodes greet each other to form a
     * cluster. A node that already belongs to a cluster sends a greeting to say that the receiver
     * is not a member.
     *
     * @param cluster the sender's cluster id, or null if the sender is empty
     * @param bootstrap the sender's {@code --bootstrap} list, as sorted {@code id=address} strings.
     *     Only an empty sender fills in this list.
     * @param heard the sender itself, and the nodes of the bootstrap list that the sender has heard
     *     from. Only an empty sender fills in this list.
     * @param missed whether another cluster may be missing a member at the sender's address
     */
    record Greeting(
            ReplicaId from,
            String address,
            @Nullable UUID cluster,
            List<String> bootstrap,
            List<ReplicaId> heard,
            boolean missed)
            implements BootstrapMessage {
        public Greeting(
                ReplicaId from,
                String address,
                @Nullable UUID cluster,
                List<String> bootstrap,
                List<ReplicaId> heard) {
            this(from, address, cluster, bootstrap, heard, false);
        }
    }

    /** Gives the cluster id and the first log entry to one of the cluster's initial members. */
    record Bootstrapped(ReplicaId from, String address, UUID cluster, Entry genesis)
            implements BootstrapMessage {}

    /**
     * Says that the replica named by {@code admitted} is a member of a committed configuration. The
     * leader replicates the log to that replica from now on.
     */
    record Admitted(ReplicaId from, String address, UUID cluster, ReplicaId admitted)
            implements BootstrapMessage {}

    /** A message between the autopilots of two nodes. */
    sealed interface OfAutopilot extends BootstrapMessage {}

    /** What the sender of an {@link Application} has. */
    enum Condition {
        /** It has no data. */
        EMPTY,
        /** Its log or snapshot is damaged, so it does not run Raft. */
        DAMAGED,
        /** It has its data, but hears from no leader. */
        LEADERLESS,
        /** It has its data and a leader. */
        LED
    }

    /**
     * Says that a node with the autopilot is at this address, and needs something of its cluster.
     * The node repeats this for as long as it does.
     *
     * @param cluster null if the sender is empty
     * @param heard the members whose {@link Referral}s have arrived, and which thus reach this
     *     address
     */
    record Application(
            ReplicaId from,
            String address,
            @Nullable UUID cluster,
            Condition condition,
            PeerCapabilities capabilities,
            List<ReplicaId> heard)
            implements OfAutopilot {}

    /**
     * A member's answer to an {@link Application}.
     *
     * @param addresses where the applicant may find other members, the leader first
     * @param status what the autopilot does for the applicant or why it waits, or nothing
     * @param rebuild whether the applicant may set its damaged files aside
     */
    record Referral(
            ReplicaId from,
            String address,
            UUID cluster,
            ReplicaId to,
            boolean leads,
            List<String> addresses,
            Advice status,
            boolean rebuild)
            implements OfAutopilot {
        public static final int MAX_ADDRESSES = 64;
    }
}
