package io.raftd.client.api;

/** Why a lease or a lock is no longer held. */
public enum LossReason {
    /** The holder released the lease or the lock, or closed the client. */
    RELEASED,
    /** The cluster reported that the lease has expired or was revoked. */
    LEASE_GONE,
    /** The lock's key was deleted, for example by {@code raftctl locks break}. */
    KEY_DELETED,
    /**
     * No renewal was confirmed for 95% of the lease's time to live (ttl), so the cluster may end
     * the lease at any moment.
     */
    TTL_PASSED
}
