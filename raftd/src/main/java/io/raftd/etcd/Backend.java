package io.raftd.etcd;

import io.netty.channel.EventLoop;
import io.raftd.etcd.routing.RequestRouter;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.watch.Watches;

import java.util.UUID;

/** The node as all calls see it: its identity, its revision, and the memory for large results. */
final class Backend {
    private static final long MAX_RESULT_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final Node node;
    private final RequestRouter router;
    private final Watches watches;
    private final EventLoop loop;
    private final long memberId;
    private long clusterId;
    private boolean keepsHistory;
    private long resultBytes;

    /**
     * The highest revision in any header. It is ahead of the node's state after a forwarded write.
     */
    private long announced;

    Backend(Node node, RequestRouter router, Watches watches, EventLoop loop) {
        this.node = node;
        this.router = router;
        this.watches = watches;
        this.loop = loop;
        memberId = id(node.status().self().disk());
    }

    /** Shortens the id of a cluster or disk to a positive number with 16 hexadecimal digits. */
    static long id(UUID uuid) {
        return ((uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits()) >>> 2)
                | (1L << 62);
    }

    NodeStatus status() {
        return node.status();
    }

    RequestRouter router() {
        return router;
    }

    Watches watches() {
        return watches;
    }

    EventLoop loop() {
        return loop;
    }

    boolean hasLeader() {
        return node.leader() != null;
    }

    boolean keepsHistory() {
        keepsHistory = keepsHistory || watches.totals().keepsHistory();
        return keepsHistory;
    }

    /** Returns the newest revision that this node knows to be committed. */
    long revision() {
        return Math.max(announced, watches.totals().revision());
    }

    /**
     * Returns whether a read may skip the leader. It may if this node has applied all writes that
     * it has confirmed to clients, or if there is no leader to catch up with.
     */
    boolean allowsStaleRead() {
        return announced <= watches.totals().revision() || !hasLeader();
    }

    ResponseHeader header() {
        return header(revision());
    }

    ResponseHeader header(long revision) {
        announced = Math.max(announced, revision);
        if (clusterId == 0) {
            UUID cluster = node.status().cluster();
            clusterId = cluster == null ? 0 : id(cluster);
        }
        // Clients take 0 for a missing value, even from a node that has no cluster or no data yet.
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId == 0 ? memberId : clusterId)
                .setMemberId(memberId)
                .setRevision(Math.max(1, revision))
                .setRaftTerm(node.term())
                .build();
    }

    /**
     * Reserves memory for a result that is read in pages, or returns false if too little is left.
     */
    boolean reserve(long bytes) {
        boolean fits = resultBytes + bytes <= MAX_RESULT_BYTES;
        resultBytes += fits ? bytes : 0;
        return fits;
    }

    void release(long bytes) {
        resultBytes -= bytes;
    }
}
