package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.Segment.Slot;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the lost end of a running node's log by one new segment, with the entries that the node
 * has in memory.
 *
 * <p>The segment is published before anything is deleted, and ends with the last durable entry. So
 * from then on a start never finds a log that is merely shorter: it finds all entries, or a gap,
 * which is damage.
 */
record LogRewrite(FailStopFiles disk, SegmentedLog log, List<Segment> old, LogTail tail) {
    private static final int COPY_BYTES = 256 << 10;

    /** Returns the segments from the last gap on, or none if the disk is full. */
    List<Segment> run(long neededFrom) {
        if (log.firstIndex() <= neededFrom && neededFrom < tail.firstIndex()) {
            try {
                return restoreFrom(neededFrom);
            } catch (StorageFailure unreadable) {
                if (!unreadable.isRepeatable()) {
                    throw unreadable;
                }
                if (old.stream()
                        .filter(Segment::isLost)
                        .allMatch(each -> each.watch().isDamaged())) {
                    // Memory lacks these entries, so the files stay as they are for a recovery.
                    throw new StorageFailure(
                            unreadable.kind(), unreadable.advice(), unreadable, false);
                }
            }
        }
        return restoreFrom(tail.firstIndex());
    }

    private List<Segment> restoreFrom(long index) {
        Segment lost = old.stream()
                .filter(each -> each.isLost()
                        && (each.nextIndex() > index || each == old.get(old.size() - 1)))
                .findFirst()
                .orElse(null);
        if (lost == null) {
            return fromLastGap(old);
        }
        long start = start(lost, index);
        Segment fresh = publish(start);
        if (fresh == null) {
            return List.of();
        }
        List<Segment> left = new ArrayList<>();
        for (Segment each : old) {
            if (each.firstIndex() < start) {
                left.add(each);
            } else if (each.firstIndex() > start) {
                disk.delete(each.file());
            }
        }
        disk.fsyncDirectory(DirectoryLayout.LOG);
        left.add(fresh);
        return fromLastGap(left);
    }

    /** Returns where the new segment begins. A file that can be read again is copied whole. */
    private long start(Segment lost, long index) {
        if (lost.firstIndex() > tail.nextIndex()) {
            return index;
        }
        boolean whole =
                index <= lost.firstIndex() || index < lost.nextIndex() && hasRecovered(lost);
        return whole ? lost.firstIndex() : index;
    }

    private boolean hasRecovered(Segment lost) {
        try {
            return lost.watch().isDamaged()
                    && new LiveSegmentReader(disk, lost).verifyAll() == lost.nextIndex();
        } catch (StorageFailure unreadable) {
            if (!unreadable.isRepeatable()) {
                throw unreadable;
            }
            return false;
        }
    }

    private List<Segment> fromLastGap(List<Segment> segments) {
        int first = segments.size() - 1;
        while (first > 0 && leadsTo(segments.get(first - 1), segments.get(first).header())) {
            first--;
        }
        segments.subList(0, first).forEach(each -> disk.release(each.file()));
        return segments.subList(first, segments.size());
    }

    private static boolean leadsTo(Segment segment, SegmentHeader next) {
        return !segment.isLost()
                && segment.nextIndex() == next.firstIndex()
                && segment.chain() == next.chain();
    }

    /** Writes the entries from an index on as a segment. Returns null if the disk is full. */
    private @Nullable Segment publish(long start) {
        LogTail rest = tail.from(Math.max(start, tail.firstIndex()));
        Slot place = start < rest.firstIndex()
                ? log.place(start)
                : new Slot(start, 0, rest.previousCrc(), rest.previousTerm());
        if (start == rest.firstIndex()) {
            // A deleted file keeps its space while it is open.
            old.stream().filter(Segment::isLost).forEach(each -> disk.release(each.file()));
        }
        // Only a log that was reset may lack the cluster's first entry.
        SegmentHeader header = log.header(place, tail.nextIndex() == 1);
        String temporary = header.file() + SegmentedLog.TEMP_SUFFIX;
        if (!disk.tryCreate(temporary)) {
            return null;
        }
        Segment fresh = new Segment(header, 0, new SegmentWatch(disk, header.file(), temporary));
        if (!fill(temporary, fresh, rest)) {
            disk.delete(temporary);
            return null;
        }
        disk.fsync(temporary);
        disk.rename(temporary, header.file());
        disk.fsyncDirectory(DirectoryLayout.LOG);
        return fresh;
    }

    private boolean fill(String file, Segment fresh, LogTail rest) {
        boolean fits = write(file, fresh, fresh.header().encode());
        while (fits && fresh.nextIndex() < rest.nextIndex()) {
            List<Entry> entries = fresh.nextIndex() < rest.firstIndex()
                    ? log.read(fresh.nextIndex(), COPY_BYTES).stream()
                            .filter(entry -> entry.index() < rest.firstIndex())
                            .toList()
                    : rest.from(fresh.nextIndex()).entries();
            ByteArrayOutputStream records = new ByteArrayOutputStream();
            for (int i = 0; i < entries.size() && records.size() < COPY_BYTES; i++) {
                Entry entry = entries.get(i);
                fresh.add(entry, fresh.tail());
                records.write(entry.buffer(), entry.offset(), entry.length());
            }
            fits = write(file, fresh, records.toByteArray());
        }
        return fits;
    }

    private boolean write(String file, Segment fresh, byte[] bytes) {
        long position = fresh.allocated();
        fresh.allocate(position + bytes.length);
        fresh.watch().written(position, ByteBuffer.wrap(bytes));
        return disk.tryWrite(file, position, ByteBuffer.wrap(bytes));
    }
}
