package io.raftd.server;

import io.raftd.raft.ReplicaId;
import org.jspecify.annotations.Nullable;

/** Where a node calls the others. */
public interface PeerAddresses {
    /**
     * Calls a member at another address than the configuration has, until that names another one.
     *
     * @return why not, or null when it is called there
     */
    @Nullable
    String moved(ReplicaId replica, String address);
}
