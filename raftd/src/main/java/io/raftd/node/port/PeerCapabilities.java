package io.raftd.node.port;

import io.raftd.raft.model.Configuration;

/**
 * The capabilities that a node reports to other members in each handshake.
 *
 * @param featureLevel the highest feature level that the node supports
 * @param maxStateBytes the node's size limit for the replicated state, or 0 if not reported
 */
public record PeerCapabilities(int featureLevel, long maxStateBytes) {
    /**
     * The capabilities of this software version. They include no size limit, because that limit is
     * configured per node.
     */
    public static final PeerCapabilities THIS_RELEASE =
            new PeerCapabilities(Configuration.NEWEST_LEVEL, 0);
}
