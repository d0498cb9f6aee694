package io.raftd.watch;

import io.raftd.kv.command.QueryResult;

/**
 * Receives the changes of one watch, a page at a time. A watch is a subscription to the changes in
 * a range of keys. These methods run on the event loop, and may open and close watches.
 */
public interface Watcher {
    /**
     * Returns whether a page of this size can be sent now. After returning false, the watcher must
     * call {@link Watches#resume} when it has room again.
     */
    boolean hasRoom(long bytes);

    /** Receives at least one change. */
    void changes(QueryResult.Changes page);

    /**
     * Reports that the watch has ended, because the changes before revision {@code oldest} are no
     * longer kept.
     */
    void compacted(long oldest);

    /**
     * Reports that the watch has ended, because more than {@link Watches#MAX_WAITING_BYTES} bytes
     * of changes arrived while the watcher had no room.
     */
    void tooSlow();

    /**
     * A watcher whose watch is never ended for being slow. The watch can lag as long as the store's
     * history still has the undelivered changes.
     */
    interface Patient extends Watcher {
        @Override
        default void tooSlow() {
            throw new IllegalStateException("a patient watcher is never too slow");
        }
    }
}
