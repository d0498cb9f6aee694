package io.raftd.client.api;

import java.util.List;

/**
 * The next events of a watch.
 *
 * @param revision the watch's position. After any batch that is not {@link Kind#INITIAL}, a new
 *     watch can continue from {@code revision + 1}.
 */
public record WatchBatch(Kind kind, List<KeyEvent> events, long revision) {
    /** Copies the list. */
    public WatchBatch {
        events = List.copyOf(events);
    }

    /** What a batch contains. */
    public enum Kind {
        /** Some of the keys that existed at the batch's revision, as puts in key order. */
        INITIAL,
        /** No events. All initial keys have been delivered. */
        SYNCED,
        /** Changes in order. A revision is never split over two batches. */
        CHANGES,
        /** No events. Only other keys have changed up to the batch's revision. */
        PROGRESS
    }
}
