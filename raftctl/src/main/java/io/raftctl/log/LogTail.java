package io.raftctl.log;

import java.util.List;

/**
 * The last entries of a node's log, as the dashboard shows them.
 *
 * @param commitIndex the node's commit index
 * @param lines the entries in index order, without gaps
 */
public record LogTail(long commitIndex, List<Line> lines) {
    /**
     * One entry, with a short, printable summary.
     *
     * @param type "command", "noop" or "config"
     * @param timeMs the creation time by the leader's clock, in milliseconds since the epoch
     * @param crc the entry's checksum. It also covers all earlier entries, so two logs that share
     *     an entry are equal up to that entry.
     */
    public record Line(
            long index,
            long term,
            String type,
            long sizeBytes,
            long timeMs,
            String summary,
            int crc) {}

    public LogTail {
        lines = List.copyOf(lines);
    }
}
