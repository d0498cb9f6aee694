package io.raftctl.dashboard.model;

import java.util.ArrayList;
import java.util.List;

/**
 * The committed entries from index {@code from} to {@code to}, all of which have been read. If
 * {@code to} is {@code from - 1}, it is only a position.
 *
 * @param runs the entries among them that match the search, oldest first
 * @param hasUnknownLeases whether leases ended here whose keys are unknown, so that a search for a
 *     key may have missed its deletion
 */
public record LogStretch(long from, long to, List<LogRun> runs, boolean hasUnknownLeases) {
    public LogStretch {
        runs = List.copyOf(runs);
    }

    /** Returns the position after an entry. */
    public static LogStretch after(long index) {
        return new LogStretch(index + 1, index, List.of(), false);
    }

    public long length() {
        return to - from + 1;
    }

    /** Appends a later stretch. If the entries in between are gone, only that one remains. */
    public LogStretch followedBy(LogStretch later) {
        if (later.from != to + 1) {
            return later;
        }
        List<LogRun> all = new ArrayList<>(runs);
        later.runs.forEach(run -> run.appendTo(all));
        return new LogStretch(from, later.to, all, hasUnknownLeases || later.hasUnknownLeases);
    }

    /** Returns the start of this stretch, with at most so many runs. */
    public LogStretch oldest(int max) {
        return runs.size() <= max
                ? this
                : new LogStretch(
                        from,
                        runs.get(max).firstIndex() - 1,
                        runs.subList(0, max),
                        hasUnknownLeases);
    }

    /** Returns the end of this stretch, with at most so many runs. */
    public LogStretch newest(int max) {
        int dropped = runs.size() - max;
        return dropped <= 0
                ? this
                : new LogStretch(
                        runs.get(dropped - 1).lastIndex() + 1,
                        to,
                        runs.subList(dropped, runs.size()),
                        hasUnknownLeases);
    }

    /** Returns how many runs end before an index. */
    int runsBefore(long index) {
        return (int) runs.stream().filter(run -> run.lastIndex() < index).count();
    }
}
