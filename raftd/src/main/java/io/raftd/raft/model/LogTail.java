package io.raftd.raft.model;

import java.util.List;

/**
 * The durable entries that a replica still has in memory. They may be none.
 *
 * @param previousTerm the term of the entry before {@code firstIndex}
 * @param previousCrc the checksum of that entry
 */
public record LogTail(long firstIndex, long previousTerm, int previousCrc, List<Entry> entries) {
    /** Returns the index after the last durable entry. */
    public long nextIndex() {
        return firstIndex + entries.size();
    }

    /** Returns the part from an index on, which must be in [firstIndex, nextIndex]. */
    public LogTail from(long index) {
        int skipped = (int) (index - firstIndex);
        if (skipped == 0) {
            return this;
        }
        Entry previous = entries.get(skipped - 1);
        return new LogTail(
                index, previous.term(), previous.crc(), entries.subList(skipped, entries.size()));
    }
}
