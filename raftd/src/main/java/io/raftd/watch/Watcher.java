package io.raftd.watch;

/** Receives the changes of one watch. These methods may open and close watches. */
public interface Watcher {
    /** Receives a page. It has at least one change, unless it ends a revision in fragments. */
    void changes(WatchPage page);

    /**
     * Offers a revision that does not fit on one page. A watcher whose client needs the revision in
     * one message returns true, and reads it itself. Otherwise it gets fragments.
     */
    default boolean takeWhole(LargeRevision revision) {
        return false;
    }

    /** Returns whether the other watches of the feed must wait for this watcher's next fragment. */
    default boolean holdsFeed() {
        return false;
    }

    /** Returns whether the watch goes on past dropped revisions if it provably misses nothing. */
    default boolean crossesGaps() {
        return false;
    }

    /** Reports that the watch has ended, because the changes before {@code oldest} are gone. */
    void compacted(long oldest);

    /**
     * Reports, without waiting for space, that the history has dropped the watch's next change
     * while the client did not read. Unless the watch is closed, {@link #compacted} follows.
     */
    default void overtaken() {}
}
