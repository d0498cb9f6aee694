package io.raftd.server;

import io.raftd.raft.ReplicaId;

import org.jspecify.annotations.Nullable;

/** Overrides the addresses at which a node connects to its peers. */
public interface PeerAddresses {
    /**
     * Connects to a member at the given address, until the member's address in the configuration
     * changes.
     *
     * @return null on success, otherwise the reason for refusing
     */
    @Nullable
    String moved(ReplicaId replica, String address);
}
