package io.raftd.transport;

import io.raftd.names.MemberState;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that another cluster still counts this node as a member. The evidence is a HELLO (the
 * first frame of a connection) from a peer of the other cluster. Such a HELLO is addressed to this
 * node's id, but names a data directory that this node no longer has. This class calls such a HELLO
 * a claim.
 *
 * <p>A claim keeps an empty node from founding a cluster. But the node may have founded one while
 * the others were down, or have been restored from a backup. Clients that know only the node's
 * address would then write to the wrong cluster, so the node refuses those clients. This class does
 * no I/O and reads no clock.
 */
public final class AddressClaim {
    /**
     * How long claims must keep arriving before clients are refused, in nanoseconds. A single claim
     * proves nothing: this node may have been removed from the other cluster, and the peer may not
     * know that yet.
     */
    static final long MIN_DURATION = TimeUnit.SECONDS.toNanos(5);

    /** A claim expires if it is not repeated within this many nanoseconds. */
    static final long EXPIRY = TimeUnit.SECONDS.toNanos(30);

    private final @Nullable UUID parent;
    private @Nullable UUID claimant;
    private long since;
    private long last;
    private @Nullable Advice refusal;

    /**
     * Creates a detector that has seen no claim.
     *
     * @param parent the id of the old cluster from which this cluster was restored, or null. Claims
     *     from the old cluster count only if its leader makes them, so that leftovers cannot
     *     disturb a recovery. A leader knows its members, so those count at once. But it may have
     *     lost its quorum without knowing, so they count for good only if they outlast an
     *     {@link #EXPIRY}.
     */
    public AddressClaim(@Nullable UUID parent) {
        this.parent = parent;
    }

    /**
     * Returns the error message for clients that send no cluster id in their HELLO. Returns null
     * while such clients are accepted.
     */
    @Nullable
    Advice refusal(long now) {
        boolean lapsed = parent != null
                && parent.equals(claimant)
                && last - since <= EXPIRY
                && now - last > EXPIRY;
        return lapsed ? null : refusal;
    }

    /**
     * Returns whether a claim has not expired, even if it has not lasted long enough to refuse
     * clients.
     */
    boolean stands(long now) {
        return refusal(now) != null || claimant != null && now - last <= EXPIRY;
    }

    /**
     * Examines an incoming HELLO. Returns true if this HELLO makes the node start refusing clients.
     */
    boolean heard(Hello hello, NodeStatus self, long now) {
        UUID cluster = claimant(hello, self);
        refusal = refusal(now);
        if (refusal != null) {
            last = cluster != null && cluster.equals(claimant) ? now : last;
            return false;
        }
        if (cluster == null) {
            return false;
        }
        if (!cluster.equals(claimant) || now - last > EXPIRY) {
            claimant = cluster;
            since = now;
        }
        last = now;
        if (cluster.equals(parent)) {
            refusal = Advice.of(
                    self.self().node() + " was restored into a new cluster, but the old cluster "
                            + cluster + " still has a leader and lists "
                            + self.self().node()
                            + " as a member",
                    "to rejoin the old cluster, check that it is working, stop "
                            + self.self().node()
                            + ", and start it on an empty directory with --join "
                            + hello.getAddress(),
                    "to keep the restored data, stop all nodes of the old cluster, and restart "
                            + self.self().node(),
                    "to connect to the new cluster anyway, pass --cluster " + self.cluster());
            return true;
        }
        if (now - since < MIN_DURATION) {
            return false;
        }
        refusal = Advice.of(
                self.self().node() + " is a member of cluster " + cluster
                        + ", but it lost its disk and has created a second cluster",
                "stop " + self.self().node() + ", and start it on an empty directory with --join "
                        + hello.getAddress(),
                "to connect to the second cluster anyway, pass --cluster " + self.cluster());
        return true;
    }

    /**
     * Returns a claim on an empty node in the form in which the autopilot calls a missing member.
     * Returns null for any other HELLO.
     */
    static @Nullable Application asCall(Hello hello, NodeStatus self) {
        if (self.cluster() != null
                || self.state() == MemberState.DAMAGED
                || !isForThisNode(hello, self)) {
            return null;
        }
        try {
            return target(hello).equals(self.self())
                    ? null
                    : new Application(
                            ReplicaIdCodec.replica(hello.getNode(), hello.getDisk()),
                            Endpoint.parseStored(hello.getAddress()).toString(),
                            Uuids.uuid(hello.getCluster()),
                            Condition.LEADERLESS,
                            new PeerCapabilities(hello.getFeatureLevel(), hello.getMaxStateBytes()),
                            List.of());
        } catch (IllegalArgumentException malformed) {
            // The handshake rejects a malformed HELLO and reports the reason.
            return null;
        }
    }

    private static boolean isForThisNode(Hello hello, NodeStatus self) {
        return hello.getPurpose() == Hello.Purpose.PEER
                && hello.getTargetNode().equals(self.self().node());
    }

    private static ReplicaId target(Hello hello) {
        return ReplicaIdCodec.replica(hello.getTargetNode(), hello.getTargetDisk());
    }

    /** Returns the sender's cluster id if the HELLO is a claim, or null otherwise. */
    private @Nullable UUID claimant(Hello hello, NodeStatus self) {
        Configuration configuration = self.membership().configuration();
        if (!isForThisNode(hello, self)
                || self.cluster() == null
                || configuration == null
                || configuration.members().size() != 1) {
            return null;
        }
        try {
            UUID cluster = Uuids.uuid(hello.getCluster());
            ReplicaId target = target(hello);
            Endpoint.parseStored(hello.getAddress());
            boolean claims = cluster.equals(parent)
                    ? hello.getLeadsTarget()
                    : !cluster.equals(self.cluster()) && !target.equals(self.self());
            return claims ? cluster : null;
        } catch (IllegalArgumentException malformed) {
            // The handshake rejects a malformed HELLO and reports the reason.
            return null;
        }
    }
}
