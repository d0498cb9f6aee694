package io.raftctl.backup.etcd;

import io.raftctl.storage.keys.KeyCursor;
import io.raftd.protocol.wire.KeyValue;

/** The keys that an import or an export copies, as they were at one revision. */
interface KeySource {
    long revision();

    /** Returns the same keys as the store has them now. */
    KeySource latest();

    long count();

    KeyCursor<KeyValue> keys();

    /**
     * Returns the time to live with which a lease was granted, or 0 if the lease has ended. Later
     * calls for the same lease return the same answer.
     */
    long ttlMs(long lease);

    /** Returns whether the store has authentication on. */
    boolean isProtected();
}
