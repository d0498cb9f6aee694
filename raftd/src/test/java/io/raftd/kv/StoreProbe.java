package io.raftd.kv;

import io.raftd.kv.history.History;

import java.util.function.LongSupplier;

/** Lets tests in other packages see how far a store has got within an entry. */
public final class StoreProbe {
    private StoreProbe() {}

    /**
     * Returns a count of the keys that one entry changes from here on, even before readers see the
     * changes.
     */
    public static LongSupplier countChanges(KeyValueStore store) {
        History history = store.keys().history();
        long before = history.added();
        return () -> history.added() - before;
    }
}
