package io.raftd.client.api;

import java.util.List;

/**
 * A group of events that a {@link KeyWatch} delivers together.
 *
 * @param revision the revision of the store that the watch has reached. A new watch can continue
 *     from {@code revision + 1}, unless this batch has the kind {@link Kind#INITIAL}.
 */
public record WatchBatch(Kind kind, List<KeyEvent> events, long revision) {
    /** Copies the list. */
    public WatchBatch {
        events = List.copyOf(events);
    }

    /** What a batch contains. */
    public enum Kind {
        /**
         * Part of the initial listing, which has the keys that existed at the batch's revision.
         * Each key is reported as a put, in key order.
         */
        INITIAL,
        /** No events. All initial keys have been delivered. */
        SYNCED,
        /** Changes in order. A revision is never split over two batches. */
        CHANGES,
        /**
         * No events. The watch has reached the batch's revision without finding more changes to the
         * watched keys.
         */
        PROGRESS
    }
}
