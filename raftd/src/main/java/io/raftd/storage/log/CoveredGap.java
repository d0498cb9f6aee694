package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a starting node accept the log that a crash has left in the middle of a repair. A running
 * node repairs lost log segments by writing new ones from its memory, which can leave the log in a
 * shape that would normally count as damage. So the repair creates an empty file, its <i>mark</i>.
 * While the mark exists, a start accepts two things:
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
     * Creates the mark, unless the disk is full. A repair calls this as early as it can, but never
     * while the newest entries of the log are missing from the disk: the mark makes a start more
     * tolerant, and that loss must not go unnoticed.
     */
    public static void expect(FailStopFiles disk) {
        if (disk.tryCreate(MARK)) {
            disk.fsyncDirectory("");
        }
    }

    /**
     * Deletes the mark, so that a gap or an overlap counts as damage again. Call this only when the
     * log on disk has neither, and its directory has been fsynced.
     */
    public static void forget(FailStopFiles disk) {
        if (disk.stat(MARK) != null) {
            disk.delete(MARK);
            disk.fsyncDirectory("");
        }
    }

    /**
     * Returns how many of the segments come before the last gap that the snapshot covers, and so
     * can be dropped. Returns 0 if there is no such gap or no mark. {@code names} are the segments'
     * file names, oldest first.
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
     * Returns whether the named segment is allowed to begin within the one before it: the mark must
     * exist, and the segment must have a valid header.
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
     * Reads a segment's header. Returns null if it is invalid, or names another file or cluster.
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
