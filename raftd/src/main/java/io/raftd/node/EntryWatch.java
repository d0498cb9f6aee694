package io.raftd.node;

/**
 * Notices that one entry takes long to apply. It counts from the first status that shows the entry
 * unfinished, and the server takes a status at each tick. Times are in ns.
 */
final class EntryWatch {
    private final long patience;
    private long index;
    private long since;

    EntryWatch(long patience) {
        this.patience = patience;
    }

    /**
     * Returns how long an entry has been taking, or 0 unless that is too long.
     *
     * @param unfinished the index of the entry that is partly applied, or 0
     */
    long busyMs(long unfinished, long now) {
        if (unfinished == 0 || unfinished != index) {
            index = unfinished;
            since = now;
        }
        return now - since > patience ? (now - since) / 1_000_000 : 0;
    }
}
