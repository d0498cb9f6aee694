package io.raftd.node;

import io.raftd.raft.Configuration;

/**
 * What a node says of itself in each handshake, and other members must know.
 *
 * @param featureLevel the highest that it supports
 * @param maxStateBytes the limit of its replicated state; 0: it does not say
 */
public record PeerCapabilities(int featureLevel, long maxStateBytes) {
    /** Of a node of this release; its limit is a matter of its configuration. */
    public static final PeerCapabilities THIS_RELEASE =
            new PeerCapabilities(Configuration.NEWEST_LEVEL, 0);
}
