package io.raftd.raft.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of changes that the consensus core asks its storage to make durable. Storage must perform
 * writes in id order. Within each write, it must store the term and vote first.
 *
 * <p>Storage reports a completed write by its id. A log index and term would be ambiguous, because
 * several writes to the same index can be in flight at once.
 *
 * @param id the sequence number, which starts at 1 after every restart
 * @param hardState the new term and vote, or null if they are unchanged
 * @param reset a snapshot that is already durable, or null. If a snapshot is given, the whole log
 *     is discarded before the entries are appended.
 * @param entries consecutive entries to append. If they overlap the stored log, storage first
 *     truncates the log from the index of the first new entry.
 * @param rebuilding the new value of the stored rebuilding flag, or null for no change. The flag is
 *     true while the replica lacks entries that it acknowledged earlier.
 */
public record Write(
        long id,
        @Nullable HardState hardState,
        @Nullable Snapshot reset,
        List<Entry> entries,
        @Nullable Boolean rebuilding) {
    /** Creates a write that leaves the rebuilding flag unchanged. */
    public Write(
            long id, @Nullable HardState hardState, @Nullable Snapshot reset, List<Entry> entries) {
        this(id, hardState, reset, entries, null);
    }

    /** Returns one write with the effect of several, and with the id of the last. */
    public static Write merge(List<Write> writes) {
        long id = 0;
        HardState newest = null;
        @Nullable Snapshot reset = null;
        @Nullable Boolean rebuilding = null;
        List<Entry> entries = new ArrayList<>();
        for (Write write : writes) {
            id = write.id();
            newest = write.hardState() == null ? newest : write.hardState();
            rebuilding = write.rebuilding() == null ? rebuilding : write.rebuilding();
            if (write.reset() != null) {
                reset = write.reset();
                entries.clear();
            }
            overwrite(entries, write.entries());
        }
        return new Write(id, newest, reset, entries, rebuilding);
    }

    /**
     * Appends {@code later} to {@code entries}. First removes all entries at or after the first
     * index of {@code later}, so that they are never written.
     */
    private static void overwrite(List<Entry> entries, List<Entry> later) {
        if (!later.isEmpty()) {
            long from = later.getFirst().index();
            while (!entries.isEmpty() && entries.getLast().index() >= from) {
                entries.removeLast();
            }
            entries.addAll(later);
        }
    }

    /**
     * Returns the part that storage performs before it touches the log. It has the id 0, because it
     * completes no write.
     */
    public Write beforeLog() {
        return new Write(
                0, hardState, null, List.of(), Boolean.TRUE.equals(rebuilding) ? true : null);
    }

    public Write withoutHardState() {
        return new Write(id, null, reset, entries, rebuilding);
    }
}
