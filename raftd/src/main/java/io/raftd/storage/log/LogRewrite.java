package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.Segment.Slot;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Replaces the lost segments of a running node's log, as far as the node has their entries in
 * memory or can still read them.
 *
 * <p>Each lost segment gets a new one with the same end, newest first. So from the first rename on,
 * a start never finds a log that is merely shorter: it finds all entries, or a gap. A new segment
 * that begins where the lost one does takes its name. Otherwise the lost file stays, because a
 * start may be able to read the entries that only it has (see {@link CoveredGap}).
 *
 * <p>A new leader may have replaced the end of the log in memory, while the disk still has the old
 * entries. The repair then also deletes the segments that hold only those. It does that first if it
 * can, since a shorter new segment would leave a gap before them.
 *
 * @param segments the log's own list, which gets each new segment as soon as that has its name
 */
record LogRewrite(FailStopFiles disk, SegmentedLog log, List<Segment> segments, LogTail tail) {
    private static final int COPY_BYTES = 256 << 10;

    /** Leaves the segments from the last gap on in the list. Returns false if the disk is full. */
    boolean run(long neededFrom) {
        if (isEndLost()
                && newest().firstIndex() > tail.nextIndex()
                && canEndTheLog(lastDurable())) {
            deleteTruncated();
        }
        DataFiles.Stat newest = disk.stat(newest().file());
        if (newest != null && newest.size() >= newest().tail()) {
            // A start might accept these files, and must still do so once two of them overlap.
            CoveredGap.expect(disk);
        }
        if (log.firstIndex() <= neededFrom && neededFrom < tail.firstIndex()) {
            try {
                return restoreFrom(neededFrom);
            } catch (StorageFailure unreadable) {
                if (!unreadable.isRepeatable()) {
                    throw unreadable;
                }
                if (segments.stream()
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

    private boolean restoreFrom(long index) {
        for (Segment each : segments) {
            if (each.isLost() && !mustRead(each, index)) {
                // A deleted file keeps its space while it is open.
                disk.release(each.file());
            }
        }
        int lastDurable = lastDurable();
        boolean endIsLost = isEndLost();
        for (int i = lastDurable; i >= 0; i--) {
            Segment lost = segments.get(i);
            if (lost.isLost() && (i == lastDurable || lost.nextIndex() > index)) {
                long end = i == lastDurable ? tail.nextIndex() : lost.nextIndex();
                if (!replace(i, start(lost, index), end)) {
                    return false;
                }
            }
        }
        if (endIsLost) {
            deleteTruncated();
        }
        dropThroughLastGap();
        return true;
    }

    /** Returns the position of the segment in which the durable entries end. */
    private int lastDurable() {
        return (int) segments.stream()
                        .filter(each -> each.firstIndex() <= tail.nextIndex())
                        .count()
                - 1;
    }

    private boolean isEndLost() {
        return segments.stream().skip(lastDurable()).anyMatch(Segment::isLost);
    }

    /**
     * Returns whether a segment's file may become the newest. A start would take a newest file that
     * is missing, cut or garbled for a shorter log, but never one that it cannot read.
     */
    private boolean canEndTheLog(int position) {
        Segment segment = segments.get(position);
        return !segment.isLost() || segment.watch().hasReadError() || hasRecovered(segment);
    }

    /** Deletes the segments after the durable entries, newest first. */
    private void deleteTruncated() {
        while (newest().firstIndex() > tail.nextIndex()) {
            disk.delete(newest().file());
            disk.fsyncDirectory(DirectoryLayout.LOG);
            segments.remove(segments.size() - 1);
        }
    }

    /** Returns whether a segment has entries from an index on that are not in memory. */
    private boolean mustRead(Segment segment, long index) {
        return Math.max(index, segment.firstIndex())
                < Math.min(tail.firstIndex(), segment.nextIndex());
    }

    private Segment newest() {
        return segments.get(segments.size() - 1);
    }

    /** Returns where the new segment begins. A file that can be read again is copied whole. */
    private long start(Segment lost, long index) {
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

    private void dropThroughLastGap() {
        int first = segments.size() - 1;
        while (first > 0 && leadsTo(segments.get(first - 1), segments.get(first).header())) {
            first--;
        }
        segments.subList(0, first).forEach(each -> disk.release(each.file()));
        segments.subList(0, first).clear();
    }

    private static boolean leadsTo(Segment segment, SegmentHeader next) {
        return !segment.isLost()
                && segment.nextIndex() == next.firstIndex()
                && segment.chain() == next.chain();
    }

    /**
     * Writes the entries from {@code start} to before {@code end} as a segment that replaces or
     * follows the one at a position in the list. Returns false if the disk is full.
     */
    private boolean replace(int position, long start, long end) {
        LogTail rest = tail.from(Math.max(start, tail.firstIndex()));
        Slot place = start < rest.firstIndex()
                ? log.place(start)
                : new Slot(start, 0, rest.previousCrc(), rest.previousTerm());
        // Only a log that was reset may lack the cluster's first entry.
        SegmentHeader header = log.header(place, tail.nextIndex() == 1);
        String temporary = header.file() + SegmentedLog.TEMP_SUFFIX;
        if (!disk.tryCreate(temporary)) {
            return false;
        }
        Segment fresh = new Segment(header, 0, new SegmentWatch(disk, header.file(), temporary));
        if (!fill(temporary, fresh, end)) {
            disk.delete(temporary);
            return false;
        }
        disk.fsync(temporary);
        disk.rename(temporary, header.file());
        disk.fsyncDirectory(DirectoryLayout.LOG);
        if (start == segments.get(position).firstIndex()) {
            segments.set(position, fresh);
        } else {
            segments.add(position + 1, fresh);
        }
        return true;
    }

    private boolean fill(String file, Segment fresh, long end) {
        boolean fits = write(file, fresh, fresh.header().encode());
        while (fits && fresh.nextIndex() < end) {
            List<Entry> entries = fresh.nextIndex() < tail.firstIndex()
                    ? log.read(fresh.nextIndex(), COPY_BYTES).stream()
                            .filter(entry -> entry.index() < tail.firstIndex())
                            .toList()
                    : tail.from(fresh.nextIndex()).entries();
            long wanted = Math.min(entries.size(), end - fresh.nextIndex());
            ByteArrayOutputStream records = new ByteArrayOutputStream();
            for (int i = 0; i < wanted && records.size() < COPY_BYTES; i++) {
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
