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
 * Whether another cluster holds this node for a member of its own that has lost its disk. That is
 * so when the first node of a cluster is started again on an empty directory, and founds a second
 * cluster. Clients that still know its address would then write where nobody else looks. Pure.
 */
public final class AddressClaim {
    /**
     * A claim counts after this time, in ns: a node that has not heard of a removal yet may call
     * once more.
     */
    static final long LASTING = TimeUnit.SECONDS.toNanos(5);

    /** A claim that is not repeated for so long, in ns, begins anew. */
    static final long FORGOTTEN = TimeUnit.SECONDS.toNanos(30);

    private final @Nullable UUID parent;
    private @Nullable UUID claimant;
    private long since;
    private long last;
    private @Nullable String refusal;

    /**
     * {@code parent}: the lost cluster whose place this one has taken, or null; what is left of it
     * has no claim.
     */
    public AddressClaim(@Nullable UUID parent) {
        this.parent = parent;
    }

    /** Why clients are refused that do not name this node's cluster; null while they are not. */
    @Nullable
    String refusal() {
        return refusal;
    }

    /** A node calls this one; returns whether clients are refused from now on. */
    boolean heard(Hello hello, NodeStatus self, long now) {
        UUID cluster = claimant(hello, self);
        if (refusal != null || cluster == null) {
            return false;
        }
        if (!cluster.equals(claimant) || now - last > FORGOTTEN) {
            claimant = cluster;
            since = now;
        }
        last = now;
        if (now - since < LASTING) {
            return false;
        }
        refusal = self.self().node() + " is a member of cluster " + cluster
                + " that lost its disk, and has founded another cluster: stop it, and start it on"
                + " an empty directory with --join " + hello.getAddress()
                + " (the other one is reached with --cluster " + self.cluster() + ")";
        return true;
    }

    /** The cluster for which the caller claims this node; null when it does not. */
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
            // The handshake refuses it, and says why.
            return null;
        }
    }
}
