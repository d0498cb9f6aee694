package io.raftctl.kv;

/**
 * Where a watch continues. A place can lie inside a revision, because one transaction may change
 * many keys.
 *
 * @param listing whether the watch reports the keys that existed at the revision, and not its
 *     changes
 * @param handled how many of those keys or changes are done
 */
record WatchPlace(String cluster, long revision, boolean listing, long handled) {
    /** Returns the place after one more key or change, which belongs to this revision. */
    WatchPlace afterOneOf(long at) {
        return new WatchPlace(cluster, at, listing, at == revision ? handled + 1 : 1);
    }

    /** Returns the place after a whole revision. */
    WatchPlace afterAllOf(long at) {
        return new WatchPlace(cluster, at + 1, false, 0);
    }
}
