package io.raftd.watch;

import io.raftd.kv.QueryResult;

/** The receiver of one watch. Its methods run on the event loop, and may open and close watches. */
public interface Watcher {
    /**
     * Returns whether a page of this size can be sent now. Call {@link Watches#resume} when there
     * is room again.
     */
    boolean hasRoom(long bytes);

    /** Receives at least one change. */
    void changes(QueryResult.Changes page);

    /**
     * The watch has ended, because the changes before revision {@code oldest} are no longer kept.
     */
    void compacted(long oldest);

    /**
     * The watch has ended, because more than {@link Watches#MAX_WAITING_BYTES} were waiting for
     * room.
     */
    void tooSlow();

    /**
     * A watcher that may be slow for as long as the history has the changes that it still needs.
     */
    interface Patient extends Watcher {
        @Override
        default void tooSlow() {
            throw new IllegalStateException("a patient watcher is never too slow");
        }
    }
}
