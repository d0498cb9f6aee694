package io.raftd.client.api;

import io.raftd.keys.LockKeys;

/**
 * A lock that this client has acquired. It is a lease with one key. A process can be paused right
 * after {@link #isHeld}, so protect writes with {@link RaftdClient#fenced(HeldLock)} or the
 * {@link #token}.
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

    /** Returns the key that stands for this holder. */
    public Bytes key() {
        return Bytes.of(LockKeys.key(name, id()));
    }

    /**
     * Returns the fencing token, which is the key's create revision. Every later holder has a
     * larger one.
     */
    public long token() {
        return token;
    }
}
