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
 * Replaces the <i>lost</i> segments of a running node's log: those whose files were deleted,
 * replaced, truncated or damaged. It writes new segments with the entries that the node has in
 * memory, and with older ones if it can still read them.
 *
 * <p>Each lost segment is replaced by a new one that ends at the same index, and the newest is
 * replaced first. So if the node crashes after the first new segment is in place, its next start
 * never finds a log that merely looks shorter. It finds all entries, or a gap that shows the loss.
 * A new segment that begins at the same index as the lost one replaces its file. Otherwise the lost
 * file stays, because a start may be able to read the older entries that only this file has. The
 * two segments then overlap, which a start accepts while the marker file of a repair exists
 * ({@link CoveredGap}).
 *
 * <p>A new leader may have replaced the end of the log in memory, while the disk still has the old
 * entries. The repair then also deletes the segments that hold only such outdated entries. It
 * deletes them before it writes anything, if that is safe. The new segment leaves the outdated
 * entries out, and so may end earlier than the lost one. After a crash, a start would otherwise
 * find a gap between it and those later segments.
 *
 * @param segments the log's own list of segments. Each new segment is added as soon as its file has
 *     its final name.
 * @param tail the newest durable entries, which the node has in memory
 */
record LogRewrite(FailStopFiles disk, SegmentedLog log, List<Segment> segments, LogTail tail) {
    private static final int COPY_BYTES = 256 << 10;

    /**
     * Replaces the lost segments, and returns true. If the log still has a gap afterwards, because
     * some entries could not be restored, the segments before the last gap are removed from
     * {@code segments}. Returns false if the disk is full.
     *
     * @param neededFrom the first entry that the node has yet to apply. If it is not in memory, the
     *     repair tries to read it from the old files.
     */
    boolean run(long neededFrom) {
        if (isEndLost()
                && newest().firstIndex() > tail.nextIndex()
                && canEndTheLog(lastDurable())) {
            deleteTruncated();
        }
        DataFiles.Stat newest = disk.stat(newest().file());
        if (newest != null && newest.size() >= newest().tail()) {
            // The newest file still has its full length, so a start might accept the log as it is.
            // A new segment that overlaps an old one must not change that. So create the marker
            // file now, which makes a start accept such an overlap.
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
                    // Entries that the node must still apply are in damaged files and not in
                    // memory. Stop the node and leave the files as they are, so that an operator
                    // can try to recover them.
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
                // Close the lost file if nothing must be read from it. If it was deleted, that
                // frees its disk space for the new segments.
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

    /**
     * Returns the position in {@code segments} of the segment in which the log ends according to
     * {@code tail}. Any later segments hold only entries that a new leader has replaced.
     */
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
     * Returns whether it is safe to delete the segments after the one at {@code position} in the
     * list, before that one has been rewritten. It is not safe if that segment's file is missing,
     * truncated or garbled: after a crash, a start would take that for the end of a shorter log,
     * and not notice the lost entries. If the file gives read errors, the deletion is safe, because
     * a start would fail on that file.
     */
    private boolean canEndTheLog(int position) {
        Segment segment = segments.get(position);
        return !segment.isLost() || segment.watch().hasReadError() || hasRecovered(segment);
    }

    /**
     * Deletes the segments that begin after the end of {@code tail}, newest first. They hold only
     * entries that a new leader has replaced.
     */
    private void deleteTruncated() {
        while (newest().firstIndex() > tail.nextIndex()) {
            disk.delete(newest().file());
            disk.fsyncDirectory(DirectoryLayout.LOG);
            segments.remove(segments.size() - 1);
        }
    }

    /**
     * Returns whether a segment has entries at or after {@code index} that are not in memory, and
     * so must be read from its file.
     */
    private boolean mustRead(Segment segment, long index) {
        return Math.max(index, segment.firstIndex())
                < Math.min(tail.firstIndex(), segment.nextIndex());
    }

    private Segment newest() {
        return segments.get(segments.size() - 1);
    }

    /**
     * Returns the first index of the segment that replaces a lost one, if the log is restored from
     * {@code index} on. If a damaged file turns out to be fully readable again, the new segment
     * begins where the old one does, so that its older entries are saved too.
     */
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
     * Writes the entries from index {@code start} up to but excluding {@code end} as a new segment.
     * If the lost segment at {@code position} in the list also begins at {@code start}, the new
     * segment replaces it. Otherwise the new segment is inserted after the lost one. Returns false
     * if the disk is full.
     */
    private boolean replace(int position, long start, long end) {
        LogTail rest = tail.from(Math.max(start, tail.firstIndex()));
        Slot place = start < rest.firstIndex()
                ? log.place(start)
                : new Slot(start, 0, rest.previousCrc(), rest.previousTerm());
        // The header has a flag which says that the log was emptied on purpose. Set it if the log
        // has no entries at all. Without the flag, a start would expect a log that begins at index
        // 1 to have the cluster's first entry, and would take its absence for damage.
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
