package io.raftd.storage.log;

import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the gap that a crash in the repair of lost files has left in the log, if the newest
 * snapshot covers it. Nothing is lost then, so the log begins after the gap. Any other gap is
 * damage.
 */
public record CoveredGap(FailStopFiles disk, LogStart start) {
    private static final String MARK = DirectoryLayout.LOG_REWRITTEN;

    /** Records that a repair has made the end of the log complete, unless the disk is full. */
    public static void expect(FailStopFiles disk) {
        if (disk.tryCreate(MARK)) {
            disk.fsyncDirectory("");
        }
    }

    /** Ends that expectation. The log must durably have no gap. */
    public static void forget(FailStopFiles disk) {
        if (disk.stat(MARK) != null) {
            disk.delete(MARK);
            disk.fsyncDirectory("");
        }
    }

    /** Returns how many of the segments, given by name, come before the last such gap. */
    int segmentsBefore(List<String> names) {
        if (start.snapshot() == null || disk.stat(MARK) == null) {
            return 0;
        }
        int before = 0;
        for (int i = 1; i < names.size(); i++) {
            long first = DirectoryLayout.firstIndexOfSegment(names.get(i));
            End end = first <= start.latest() ? end(names.get(i - 1)) : null;
            if (end == null || end.nextIndex > start.latest()) {
                break;
            }
            if ((end.broken || end.nextIndex != first) && header(names.get(i)) != null) {
                before = i;
            }
        }
        return before;
    }

    private record End(long nextIndex, boolean broken) {}

    /** Returns where the valid part of a segment ends. */
    private End end(String name) {
        long bytes = disk.size(file(name));
        SegmentHeader header = header(name);
        if (header == null) {
            return new End(0, true);
        }
        SegmentScanner scanner = new SegmentScanner(disk, header, header.start(), bytes);
        SegmentScanner.Found found;
        do {
            found = scanner.next();
        } while (found != SegmentScanner.Found.NOTHING);
        return new End(scanner.index(), !scanner.rest().zeros());
    }

    /** Returns null unless the header is valid, and belongs to this file and cluster. */
    private @Nullable SegmentHeader header(String name) {
        byte[] head = disk.readAll(file(name), SegmentHeader.BYTES);
        if (SegmentHeader.defect(head) != null) {
            return null;
        }
        SegmentHeader header = SegmentHeader.decode(head);
        return header.file().equals(file(name)) && header.cluster().equals(start.cluster())
                ? header
                : null;
    }

    private static String file(String name) {
        return DirectoryLayout.LOG + "/" + name;
    }
}
