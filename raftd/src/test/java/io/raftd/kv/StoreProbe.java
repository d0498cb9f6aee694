package io.raftd.kv;

/** Lets tests in other packages see how far a store has got within an entry. */
public final class StoreProbe {
    private StoreProbe() {}

    /** Returns a number that rises with each changed key, even before readers see the change. */
    public static long changes(KeyValueStore store) {
        return store.keys().history().end();
    }
}
