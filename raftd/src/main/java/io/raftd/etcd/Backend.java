package io.raftd.etcd;

import io.netty.channel.EventLoop;
import io.raftd.etcd.rpc.EtcdIds;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.server.RequestLimits;
import io.raftd.server.access.Authorizer;
import io.raftd.server.access.PasswordLogins;
import io.raftd.server.store.StoreServices;
import io.raftd.watch.Watches;

import java.util.UUID;

/**
 * Gives the calls of the etcd-compatible API access to this raftd node. It supplies the ids and the
 * revision for response headers.
 */
final class Backend {

    /** etcd's default limit for a write. Below it, the store applies {@code --max-request}. */
    private static final int ETCD_WRITE_BYTES = 1536 << 10;

    private final Node node;
    private final RequestRouter router;
    private final StoreServices services;
    private final EventLoop loop;
    private final PasswordLogins logins;
    private final int maxOperations;
    private final int maxWriteBytes;
    private final long memberId;
    private long clusterId;

    /**
     * The highest revision that this node has sent in a response header. It can be higher than the
     * revision of the node's own state, because the leader may answer a forwarded write before this
     * node has applied the write.
     */
    private long announced;

    Backend(
            Node node,
            RequestRouter router,
            StoreServices services,
            PasswordLogins logins,
            RequestLimits limits,
            EventLoop loop) {
        maxWriteBytes = Math.max(ETCD_WRITE_BYTES, limits.maxBytes());
        maxOperations = limits.maxOperations();
        this.logins = logins;
        this.node = node;
        this.router = router;
        this.services = services;
        this.loop = loop;
        memberId = EtcdIds.of(node.status().self().disk());
    }

    int maxWriteBytes() {
        return maxWriteBytes;
    }

    int maxOperations() {
        return maxOperations;
    }

    Authorizer authorizer() {
        return services.authorizer();
    }

    PasswordLogins logins() {
        return logins;
    }

    NodeStatus status() {
        return node.status();
    }

    RequestRouter router() {
        return router;
    }

    StoreServices services() {
        return services;
    }

    Watches watches() {
        return services.watches();
    }

    EventLoop loop() {
        return loop;
    }

    long nanoTime() {
        return loop.ticker().nanoTime();
    }

    boolean hasLeader() {
        return node.leader() != null;
    }

    boolean keepsHistory() {
        return services.store().reader().keepsHistory();
    }

    /** Returns the newest revision that this node knows to be committed. */
    long revision() {
        return Math.max(announced, services.store().reader().revision());
    }

    /**
     * Returns whether a read may use this node's state without contacting the leader. That is
     * allowed if this node has applied all writes that it has confirmed to clients. It is also
     * allowed if there is no leader to catch up with, unless the store has yet to start its
     * history.
     */
    boolean allowsStaleRead() {
        StoreReader store = services.store().reader();
        return store.keepsHistory() && (announced <= store.revision() || !hasLeader());
    }

    ResponseHeader header() {
        return header(revision());
    }

    ResponseHeader header(long revision) {
        announced = Math.max(announced, revision);
        if (clusterId == 0) {
            UUID cluster = node.status().cluster();
            clusterId = cluster == null ? 0 : EtcdIds.of(cluster);
        }
        // Clients treat 0 as a missing value. So the cluster id and the revision must not be 0,
        // even if the node has no cluster or no data yet.
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId == 0 ? memberId : clusterId)
                .setMemberId(memberId)
                .setRevision(Math.max(1, revision))
                .setRaftTerm(node.term())
                .build();
    }
}
