package io.raftd.kv;

import io.raftd.kv.mvcc.History;
import java.util.function.LongSupplier;

/** Lets tests in other packages see how far a store has got within an entry. */
public final class StoreProbe {
    private StoreProbe() {}

    /**
     * Returns a count of the keys that one entry changes from here on, even before readers see the
     * changes. A new history skips some positions, which are not changes.
     */
    public static LongSupplier countChanges(KeyValueStore store) {
        History before = store.keys().history();
        long start = before.end();
        return () -> {
            History after = store.keys().history();
            return before.end() - start + (after.equals(before) ? 0 : after.end() - after.first());
        };
    }
}
