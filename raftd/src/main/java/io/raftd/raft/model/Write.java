package io.raftd.raft.model;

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
}
