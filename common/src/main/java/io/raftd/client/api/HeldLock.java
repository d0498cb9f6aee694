package io.raftd.client.api;

import io.raftd.keys.LockKeys;

/**
 * A lock that this client has acquired. In the cluster, the lock is one key that is attached to a
 * lease, so the lock expires unless the client keeps renewing the lease.
 *
 * <p>Checking {@link #isHeld} is not enough to protect a write, because the process can be paused
 * and lose the lock right after the check. Protect writes with {@link RaftdClient#fenced(HeldLock)}
 * or with the fencing {@link #token}.
 */
public final class HeldLock extends HeldLease {
    private final String name;
    private final long token;

    HeldLock(LeaseKeeper keeper, String name, long token) {
        super(keeper);
        this.name = name;
        this.token = token;
    }

    /** Returns the name of the lock. */
    public String name() {
        return name;
    }

    /** Returns the key that represents this holder in the cluster. */
    public Bytes key() {
        return Bytes.of(LockKeys.key(name, id()));
    }

    /**
     * Returns the fencing token, which is the key's create revision. Every later holder has a
     * larger token.
     */
    public long token() {
        return token;
    }
}
