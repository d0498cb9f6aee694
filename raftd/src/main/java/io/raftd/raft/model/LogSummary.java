package io.raftd.raft.model;

import java.util.List;

/**
 * The metadata of a stored log. It lets the consensus core start without loading every entry. An
 * empty log has {@code lastIndex == firstIndex - 1} and no terms.
 *
 * @param firstIndex the index of the oldest entry, which is 1 until the log is compacted
 * @param previousTerm the term of the entry before {@code firstIndex}, or 0 if there was none
 * @param lastIndex the index of the newest entry
 * @param lastCrc the CRC of the newest entry. Every entry stores the CRC of its predecessor, so
 *     this value is needed to append the next entry.
 * @param lastClusterTimeMs the newest entry's timestamp on the cluster's monotonic clock
 * @param terms the first index of each term, in ascending order
 * @param configurations the configuration entries, in ascending order
 * @param committed a lower bound of the commit index. Entry 1 is written at bootstrap and is always
 *     committed, so the bound is 0 only if {@code lastIndex} is 0.
 */
public record LogSummary(
        long firstIndex,
        long previousTerm,
        long lastIndex,
        int lastCrc,
        long lastClusterTimeMs,
        List<TermStart> terms,
        List<Entry> configurations,
        long committed) {
    public LogSummary {
        committed = Math.max(committed, Math.min(1, lastIndex));
        if (committed > lastIndex) {
            throw new IllegalArgumentException("the commit index " + committed
                    + " is after the log's last index " + lastIndex);
        }
    }

    /** Creates the summary of a log whose commit index is unknown. */
    public LogSummary(
            long firstIndex,
            long previousTerm,
            long lastIndex,
            int lastCrc,
            long lastClusterTimeMs,
            List<TermStart> terms,
            List<Entry> configurations) {
        this(
                firstIndex,
                previousTerm,
                lastIndex,
                lastCrc,
                lastClusterTimeMs,
                terms,
                configurations,
                0);
    }

    /** The first index of a run of entries that have the same term. */
    public record TermStart(long index, long term) {}

    public static LogSummary empty(int chainSeed) {
        return new LogSummary(1, 0, 0, chainSeed, 0, List.of(), List.of());
    }

    /** Returns the summary of a log that holds only the cluster's bootstrap entry. */
    public static LogSummary of(Entry genesis) {
        return new LogSummary(
                1,
                0,
                genesis.index(),
                genesis.crc(),
                genesis.clusterTimeMs(),
                List.of(new TermStart(genesis.index(), genesis.term())),
                List.of(genesis));
    }
}
