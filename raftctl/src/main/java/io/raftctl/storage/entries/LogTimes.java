package io.raftctl.storage.entries;

import io.raftd.node.port.Archive.ClockRun;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.raft.model.Entry;
import io.raftd.storage.archive.ClockRuns;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds a moment in a log. The wall times of the entries fall or jump wherever a leader's clock was
 * set, so a binary search is valid only within a {@link ClockRun}, and a moment may have several
 * places.
 */
public final class LogTimes {
    /** Shows how much of a long log has been read. */
    public interface Progress {
        void show(long done, long total, String text);
    }

    private final NodeLog log;
    private final long firstIndex;
    private final List<ClockRun> runs;

    /**
     * Prepares to search the entries from index {@code from} on. It reads those that follow the
     * runs which the log has listed, and ignores those that precede them.
     */
    public LogTimes(NodeLog log, long from, Progress progress) {
        this.log = log;
        long first = Math.max(from, log.firstIndex());
        long last = log.lastIndex();
        List<ArchiveListed.ClockRun> listed = log.clockRuns(progress);
        firstIndex =
                listed.isEmpty() ? first : Math.max(first, listed.getFirst().getFirstIndex());
        ClockRuns all = continuing(listed);
        long start = Math.max(firstIndex, all.lastIndex() + 1);
        for (long next = start; next <= last; next = all.lastIndex() + 1) {
            if (next > start) {
                progress.show(next - start, last - start, "Reading the timestamp of entry " + next);
            }
            log.entries(next, NodeLog.PAGE_BYTES).forEach(all::add);
        }
        runs = all.toList();
    }

    private ClockRuns continuing(List<ArchiveListed.ClockRun> listed) {
        List<ClockRun> known = listed.stream()
                .filter(run -> run.getLastIndex() >= firstIndex)
                .map(run -> new ClockRun(
                        Math.max(firstIndex, run.getFirstIndex()),
                        run.getLastIndex(),
                        run.getFirstIndex() < firstIndex ? timeMs(firstIndex) : run.getFirstMs(),
                        run.getLastMs(),
                        run.getStepMs()))
                .toList();
        return known.isEmpty()
                ? new ClockRuns()
                : new ClockRuns(known, entry(known.getLast().lastIndex()));
    }

    /** Returns the oldest entry that is searched. What the earlier ones are is unknown. */
    public long firstIndex() {
        return firstIndex;
    }

    /**
     * Returns each index that may be the first after this moment: one, unless a clock was set. An
     * index after the last entry means that the log ends before the moment.
     */
    public SortedSet<Long> firstAfter(long timeMs) {
        SortedSet<Long> places = new TreeSet<>();
        ClockRun before = null;
        for (ClockRun run : runs) {
            if (run.firstMs() <= timeMs && timeMs < run.lastMs()) {
                places.add(firstAfter(run, timeMs));
            } else if (timeMs < run.firstMs() && (before == null || before.lastMs() <= timeMs)) {
                places.add(run.firstIndex());
                if (before != null && run.stepMs() > 0) {
                    // The clock skipped the moment. If it was behind, it showed an earlier time.
                    places.add(firstAfter(before, timeMs - run.stepMs()));
                }
            }
            before = run;
        }
        if (before == null || before.lastMs() <= timeMs) {
            places.add(before == null ? firstIndex : before.lastIndex() + 1);
        }
        return places;
    }

    private long firstAfter(ClockRun run, long timeMs) {
        long low = run.firstIndex();
        for (long high = run.lastIndex() + 1; low < high; ) {
            long middle = (low + high) >>> 1;
            if (timeMs(middle) <= timeMs) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the wall time of an entry. */
    public long timeMs(long index) {
        return entry(index).wallTimeMs();
    }

    private Entry entry(long index) {
        return log.entries(index, 1).getFirst();
    }
}
