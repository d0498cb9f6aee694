package io.raftctl.log;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last entries of a node's log, as the dashboard shows them.
 *
 * @param commitIndex the node's commit index
 * @param lines the entries in index order, without gaps
 * @param marks earlier entries, in index order, that show where the terms begin and end. All
 *     entries between two of the same term have that term too.
 */
public record RecentEntries(long commitIndex, List<Line> lines, List<Line> marks) {
    /**
     * One entry, with a short, printable summary.
     *
     * @param type "command", "noop" or "config"
     * @param timeMs the creation time by the leader's clock, in milliseconds since the epoch
     * @param crc a checksum over this entry and all earlier entries. Two logs with the same
     *     checksum at an index are therefore equal up to that index.
     * @param by the printable name of its caller, or null if the log does not say
     * @param values null in a recording, which has no values
     */
    public record Line(
            long index,
            long term,
            String type,
            long sizeBytes,
            long timeMs,
            String summary,
            int crc,
            @Nullable String by,
            @Nullable EntryValues values) {}

    public RecentEntries {
        lines = List.copyOf(lines);
        marks = List.copyOf(marks);
    }
}
