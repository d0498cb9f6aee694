package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes what a crash in the repair of lost files has left in the log. The repair creates an
 * empty file, its mark. While that exists, two things are not damage:
 *
 * <ul>
 *   <li>A gap that the newest snapshot covers. Nothing is lost, so the log begins after the gap.
 *   <li>A segment that begins within the one before it. The older one counts only up to there.
 * </ul>
 */
public record CoveredGap(FailStopFiles disk, LogStart start) {
    private static final String MARK = DirectoryLayout.LOG_REWRITTEN;

    /** Creates the mark, unless the disk is full. The end of the log must not be missing. */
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
            if (first > start.latest()) {
                break;
            }
            if (!endsAt(names.get(i - 1), first) && beginsValidly(names.get(i))) {
                before = i;
            }
        }
        return before;
    }

    /** Returns whether this segment may begin within the one before it. */
    boolean mayOverlap(String name) {
        return disk.stat(MARK) != null && beginsValidly(name);
    }

    /** Returns whether a segment is readable and valid, and ends just before an index. */
    private boolean endsAt(String name, long next) {
        return isReadableAnd(() -> scan(name, next));
    }

    private boolean beginsValidly(String name) {
        return isReadableAnd(() -> header(name) != null);
    }

    /** A read error may be what the repair was about, so it counts like damage. */
    private static boolean isReadableAnd(BooleanSupplier test) {
        try {
            return test.getAsBoolean();
        } catch (StorageFailure unreadable) {
            if (!unreadable.isRepeatable()) {
                throw unreadable;
            }
            return false;
        }
    }

    private boolean scan(String name, long next) {
        long bytes = disk.size(file(name));
        SegmentHeader header = header(name);
        if (header == null) {
            return false;
        }
        SegmentScanner scanner = new SegmentScanner(disk, header, header.start(), bytes);
        SegmentScanner.Found found;
        do {
            found = scanner.next();
        } while (found != SegmentScanner.Found.NOTHING);
        return scanner.index() == next && scanner.rest().zeros();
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
