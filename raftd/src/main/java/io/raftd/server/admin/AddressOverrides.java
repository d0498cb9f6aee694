package io.raftd.server.admin;

import io.raftd.raft.model.ReplicaId;

import org.jspecify.annotations.Nullable;

/** Overrides the addresses at which a node connects to its peers. */
public interface AddressOverrides {
    /**
     * Makes this node connect to {@code replica} at the given address. The override lasts until the
     * replica's address changes in the cluster's configuration.
     *
     * @return null on success, otherwise the reason why the override was rejected
     */
    @Nullable
    String moved(ReplicaId replica, String address);
}
