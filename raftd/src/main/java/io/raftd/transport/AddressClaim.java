package io.raftd.transport;

import io.raftd.node.NodeStatus;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.Configuration;
import io.raftd.raft.ReplicaId;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that another cluster still counts this node as a member, under an old disk id. This is
 * called a claim.
 *
 * <p>It happens when the first node of a cluster restarts on an empty directory and bootstraps a
 * second cluster. Clients that know the node's address would then write to the wrong cluster, so
 * the node refuses them. This class does no I/O and reads no clock.
 */
public final class AddressClaim {
    /**
     * How long a claim must persist before it counts, in nanoseconds. A single attempt proves
     * nothing, because a peer that has not yet learned of a removal may connect once more.
     */
    static final long MIN_DURATION = TimeUnit.SECONDS.toNanos(5);

    /** A claim expires if it is not repeated within this many nanoseconds. */
    static final long EXPIRY = TimeUnit.SECONDS.toNanos(30);

    private final @Nullable UUID parent;
    private @Nullable UUID claimant;
    private long since;
    private long last;
    private @Nullable String refusal;

    /**
     * Creates a detector that has seen no claim.
     *
     * @param parent the lost cluster that this cluster was restored from, or null. Claims by its
     *     surviving nodes are ignored.
     */
    public AddressClaim(@Nullable UUID parent) {
        this.parent = parent;
    }

    /**
     * Returns why clients must be refused if their HELLO names no cluster. Returns null while such
     * clients are accepted.
     */
    @Nullable
    String refusal() {
        return refusal;
    }

    /** Examines an incoming HELLO. Returns true only when the node starts to refuse clients. */
    boolean heard(Hello hello, NodeStatus self, long now) {
        UUID cluster = claimant(hello, self);
        if (refusal != null || cluster == null) {
            return false;
        }
        if (!cluster.equals(claimant) || now - last > EXPIRY) {
            claimant = cluster;
            since = now;
        }
        last = now;
        if (now - since < MIN_DURATION) {
            return false;
        }
        refusal = self.self().node() + " is a member of cluster " + cluster
                + " that lost its disk, and has founded another cluster: stop it, and start it on"
                + " an empty directory with --join " + hello.getAddress()
                + " (the other one is reached with --cluster " + self.cluster() + ")";
        return true;
    }

    /** Returns the cluster that claims this node in the HELLO, or null if there is no claim. */
    private @Nullable UUID claimant(Hello hello, NodeStatus self) {
        Configuration configuration = self.membership().configuration();
        if (hello.getPurpose() != Hello.Purpose.PEER
                || self.cluster() == null
                || configuration == null
                || configuration.members().size() != 1
                || !hello.getTargetNode().equals(self.self().node())) {
            return null;
        }
        try {
            UUID cluster = Uuids.uuid(hello.getCluster());
            ReplicaId target = ReplicaIdCodec.replica(hello.getTargetNode(), hello.getTargetDisk());
            Endpoint.parse(hello.getAddress());
            boolean other = !cluster.equals(self.cluster()) && !cluster.equals(parent);
            return other && !target.equals(self.self()) ? cluster : null;
        } catch (IllegalArgumentException malformed) {
            // The handshake rejects a malformed HELLO and reports the reason.
            return null;
        }
    }
}
