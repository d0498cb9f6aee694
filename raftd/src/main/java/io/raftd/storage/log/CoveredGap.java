package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a starting node accept a Raft log whose repair was interrupted by a crash. The log is stored
 * in files called <i>segments</i>. If segments are deleted or damaged while the node runs, it
 * <i>repairs</i> the log by writing new segments from its memory. That can leave the log in a shape
 * that a start would normally reject as damaged. So the repair creates an empty file, the
 * <i>mark</i>. While the mark exists, a starting node accepts two things:
 *
 * <ul>
 *   <li>A gap between two segments, if the newest snapshot covers the missing entries. Nothing is
 *       lost then, and the log is taken to begin after the gap.
 *   <li>A segment whose first index lies within the segment before it. The older segment's entries
 *       from that index on are then ignored.
 * </ul>
 */
public record CoveredGap(FailStopFiles disk, LogStart start) {
    private static final String MARK = DirectoryLayout.LOG_REWRITTEN;

    /**
     * Creates the mark, or does nothing if the disk is full. A repair should call this as early as
     * it can, but never while the newest entries of the log are missing from the disk. The mark
     * makes a starting node more tolerant, so with the mark, the node might accept such a log and
     * not notice that entries are lost.
     */
    public static void expect(FailStopFiles disk) {
        if (disk.tryCreate(MARK)) {
            disk.fsyncDirectory("");
        }
    }

    /**
     * Deletes the mark, so that a gap or an overlap between segments counts as damage again. Call
     * this only when the log on disk has neither, and the log's directory has been fsynced.
     */
    public static void forget(FailStopFiles disk) {
        if (disk.stat(MARK) != null) {
            disk.delete(MARK);
            disk.fsyncDirectory("");
        }
    }

    /**
     * Returns how many of the oldest segments a starting node can drop, because they come before a
     * gap whose missing entries the snapshot covers. If there are several such gaps, the newest one
     * counts. Returns 0 if there is no such gap or no mark. {@code names} are the segments' file
     * names, oldest first.
     */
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

    /**
     * Returns whether the segment with this file name may begin at an index that the previous
     * segment also has. That is allowed if the mark exists and the named segment has a valid
     * header.
     */
    boolean mayOverlap(String name) {
        return disk.stat(MARK) != null && beginsValidly(name);
    }

    /**
     * Returns whether a segment is readable and valid, and its last entry is the one before index
     * {@code next}.
     */
    private boolean endsAt(String name, long next) {
        return isReadableAnd(() -> scan(name, next));
    }

    private boolean beginsValidly(String name) {
        return isReadableAnd(() -> header(name) != null);
    }

    /**
     * Runs a test that reads a segment, and returns false if the read fails. An unreadable segment
     * may be the very reason for the repair, so the failure does not stop the start. The segment
     * just fails the test, as an invalid one would.
     */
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

    /**
     * Reads the header of the segment with this file name. Returns null if the header is invalid,
     * belongs to another cluster, or has a first index that does not match the file name.
     */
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
