package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.Segment.Slot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Reads a segment of a running node's log. Its {@link SegmentWatch} learns of each failure. */
record LiveSegmentReader(FailStopFiles disk, Segment segment) {
    /** How much one call verifies. Writes wait for that. */
    private static final int VERIFY_BYTES = 4 << 20;

    /** Returns the place just before an entry, or the end of the segment. */
    Slot place(long index) {
        return scan(index, SegmentScanner::place);
    }

    /**
     * Reads at least one entry, and then those that fit into {@code bytes}. One more may follow
     * that does not fit.
     */
    List<Entry> read(long from, int bytes) {
        return scan(from, scanner -> {
            List<Entry> entries = new ArrayList<>();
            long space = bytes;
            Entry entry;
            do {
                entry = SegmentScanner.copy(scanner.nextRecord());
                entries.add(entry);
                space -= entry.length();
                // A look at the next length takes a system call, so it is only for the last ones.
            } while (scanner.index() < segment.nextIndex()
                    && (entry.length() <= space || lengthAt(scanner.position()) <= space));
            return entries;
        });
    }

    /** Returns the unverified length of the first record from a position on. */
    private int lengthAt(long position) {
        ByteBuffer word = ByteBuffer.allocate(Integer.BYTES);
        disk.read(segment.file(), position, word);
        return word.getInt(0) == FsyncMark.MAGIC
                ? lengthAt(position + FsyncMark.BYTES)
                : word.getInt(0);
    }

    /** Verifies the header, and some records and marks. Returns the index after them. */
    long verify(long from) {
        return scan(from, scanner -> {
            byte[] header = disk.readAll(segment.file(), SegmentHeader.BYTES);
            if (!Arrays.equals(header, segment.header().encode())) {
                throw Defect.damage(segment.file(), 0, "damaged header").failure();
            }
            long end = scanner.position() + VERIFY_BYTES;
            while (scanner.index() < segment.nextIndex()) {
                boolean enough = scanner.position() >= end;
                // The next call may begin at this record, and so after the marks before it.
                long index = scanner.nextRecord().index();
                if (enough) {
                    return index;
                }
            }
            while (scanner.position() < segment.tail()) {
                if (scanner.next() != SegmentScanner.Found.MARK) {
                    throw Defect.damage(segment.file(), scanner.position(), "damaged fsync mark")
                            .failure();
                }
            }
            return scanner.index();
        });
    }

    long verifyAll() {
        long next = segment.firstIndex();
        do {
            next = verify(next);
        } while (next < segment.nextIndex());
        return next;
    }

    private <T> T scan(long from, Function<SegmentScanner, T> read) {
        return segment.watch().reading(() -> {
            SegmentScanner scanner =
                    new SegmentScanner(disk, segment.header(), segment.slot(from), segment.tail());
            while (scanner.index() < from) {
                scanner.nextRecord();
            }
            return read.apply(scanner);
        });
    }
}
