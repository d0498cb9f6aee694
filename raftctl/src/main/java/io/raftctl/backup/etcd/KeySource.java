package io.raftctl.backup.etcd;

import io.raftctl.cli.Globals;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.protocol.wire.KeyValue;

import java.util.function.Consumer;

/** The keys that an import or an export copies, as they were at one revision. */
interface KeySource {
    long revision();

    /** Returns the same keys as the store has them now. */
    KeySource latest();

    long count();

    KeyCursor<KeyValue> keys();

    /** Begins to show the progress of a pass over the keys. The result takes each key. */
    default Consumer<KeyValue> meter(Globals globals, String activity) {
        return globals.progress()
                .keys(activity, count(), item -> item.getValue().size());
    }

    /**
     * Returns the time to live with which a lease was granted, or 0 if the lease has ended. Later
     * calls for the same lease return the same answer.
     */
    long ttlMs(long lease);

    /** Returns whether the store has authentication on. */
    boolean isProtected();
}
