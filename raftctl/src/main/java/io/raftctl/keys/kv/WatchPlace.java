package io.raftctl.keys.kv;

/**
 * A position in the output of {@code raftctl kv watch}, from which the watch can continue. A place
 * can lie in the middle of a revision, because one transaction may change many keys.
 *
 * @param listing true if the watch is listing the keys that existed at the revision, and false if
 *     it is reporting the changes made in the revision
 * @param handled the number of keys or changes of the revision that the watch has already handled
 */
record WatchPlace(String cluster, long revision, boolean listing, long handled) {
    /** Returns the place after one more key or change of revision {@code at} has been handled. */
    WatchPlace afterOneOf(long at) {
        return new WatchPlace(cluster, at, listing, at == revision ? handled + 1 : 1);
    }

    /** Returns the place after all of revision {@code at} has been handled. */
    WatchPlace afterAllOf(long at) {
        return new WatchPlace(cluster, at + 1, false, 0);
    }
}
