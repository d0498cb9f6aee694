package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.Segment.Slot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Raft log on disk, stored as a sequence of segment files. New records go to the last file, the
 * active segment.
 *
 * <p>Appending a batch of records takes one write and one fsync. A batch starts with an
 * {@link FsyncMark}, which proves that the earlier records are durable. The mark is omitted if the
 * log already ends with a mark or with the header of a new segment.
 *
 * <p>A {@link LogReserve} keeps disk space for the next batches. A batch that still does not fit is
 * taken back, and can be repeated.
 */
public final class SegmentedLog {

    /** The suffix of a temporary file that is not yet part of the log. */
    public static final String TEMP_SUFFIX = ".tmp";

    private static final int BATCH = 256 << 10;
    private static final int MAX_AHEAD = 4 << 20;

    private final FailStopFiles disk;
    private final UUID cluster;
    private final long segmentSize;
    private final Supplier<UUID> uuids;
    private final List<Segment> segments;
    private final LogReserve reserve;

    /** Buffers bytes that are not yet written. The active segment's tail already includes them. */
    private final ByteBuffer batch = ByteBuffer.allocateDirect(BATCH);

    /**
     * Whether a mark or a segment header follows the last record. Both are written only after that
     * record is durable.
     */
    private boolean endsWithMark;

    private long segmentLimit = Long.MAX_VALUE;
    private List<LogUsage.Segment> sealed = List.of();

    public SegmentedLog(
            FailStopFiles disk,
            UUID cluster,
            long segmentSize,
            Supplier<UUID> uuids,
            List<Segment> segments) {
        this.disk = disk;
        this.cluster = cluster;
        this.segmentSize = segmentSize;
        this.uuids = uuids;
        this.segments = segments;
        this.reserve = new LogReserve(disk, aheadBytes(segmentSize));
        segmentsChanged();
    }

    /** Returns how much space a new segment takes at once. */
    public static long newSegmentBytes(long segmentSize) {
        return SegmentHeader.BYTES + aheadBytes(segmentSize) / LogReserve.STEPS;
    }

    /** Returns how much space a log with segments of this size wants for its next entries. */
    public static long aheadBytes(long segmentSize) {
        return Math.min(MAX_AHEAD, segmentSize / 2);
    }

    /**
     * Creates the log of a new cluster member. The caller must fsync the data directory.
     *
     * @param genesis the cluster's first entry, or null to create an empty log
     */
    public static SegmentedLog create(
            FailStopFiles disk,
            UUID cluster,
            @Nullable Entry genesis,
            long segmentSize,
            Supplier<UUID> uuids) {
        disk.createDirectory(DirectoryLayout.LOG);
        SegmentedLog log = new SegmentedLog(disk, cluster, segmentSize, uuids, new ArrayList<>());
        Slot start = new Slot(1, 0, Entry.chainSeed(cluster), 0);
        log.begin(log.createSegment(start, genesis == null));
        if (genesis != null) {
            log.append(List.of(genesis));
            log.seal();
        }
        return log;
    }

    /**
     * Creates an empty log that starts after a snapshot, for a
     * {@link io.raftd.storage.offline.RestoredCluster}.
     */
    public static void createAfter(
            FailStopFiles disk,
            UUID cluster,
            SnapshotPoint snapshot,
            long segmentSize,
            Supplier<UUID> uuids) {
        disk.createDirectory(DirectoryLayout.LOG);
        SegmentedLog log = new SegmentedLog(disk, cluster, segmentSize, uuids, new ArrayList<>());
        log.begin(log.createSegment(LogStart.after(snapshot), true));
    }

    private void begin(@Nullable Segment first) {
        reserve.setFull(first == null);
        if (first == null) {
            throw FailStopFiles.noSpace(DirectoryLayout.LOG);
        }
        segments.clear();
        segments.add(first);
        endsWithMark = true;
        segmentsChanged();
    }

    /**
     * Stores the entries durably. Any stored entries at or after the first new index are removed.
     * The new entries must be consecutive and must not leave a gap in the log.
     *
     * @throws StorageFailure if the disk is full. The log may then end with some of the entries.
     */
    public void append(List<Entry> entries) {
        List<Entry> missing = entries.subList(alreadyStored(entries), entries.size());
        if (missing.isEmpty()) {
            return;
        }
        long first = missing.getFirst().index();
        if (first < active().nextIndex()) {
            cut(first);
        }
        long needed = reserve.neededAfterBatch();
        long bytes = missing.stream().mapToLong(Entry::length).sum();
        writeOrTakeBack(bytes, () -> writeBatch(missing));
        disk.fsync(active().file());
        endsWithMark = false;
        reserve.refillAfterBatch(active(), bytes, needed);
    }

    /** Returns how many of the entries an earlier attempt has left at the end of the log. */
    private int alreadyStored(List<Entry> entries) {
        long count = active().nextIndex() - entries.getFirst().index();
        if (count <= 0 || count > entries.size()) {
            return 0;
        }
        Entry last = entries.get((int) count - 1);
        return last.term() == active().term() && last.crc() == active().chain() ? (int) count : 0;
    }

    private void writeBatch(List<Entry> entries) {
        if (!endsWithMark) {
            putMark();
        }
        for (Entry entry : entries) {
            Segment segment = active();
            if (entry.index() != segment.nextIndex()) {
                throw new IllegalStateException("cannot append index " + entry.index()
                        + " to a log that ends at index " + (segment.nextIndex() - 1));
            }
            if (entry.previousCrc() != segment.chain()) {
                throw new IllegalStateException(
                        "entry %d expects the previous CRC %08x, but entry %d has CRC %08x"
                                .formatted(
                                        entry.index(),
                                        entry.previousCrc(),
                                        entry.index() - 1,
                                        segment.chain()));
            }
            if (segment.tail() + entry.length() > Math.min(segmentSize, segmentLimit)
                    && !segment.isEmpty()
                    && !reserve.isFull()) {
                segment = roll();
            }
            segment.add(entry, segment.tail());
            put(entry.buffer(), entry.offset(), entry.length());
        }
        flush();
    }

    /** Writes at the tail. If the disk is full, only the segments that were completed stay. */
    private void writeOrTakeBack(long bytes, Runnable writing) {
        Segment first = active();
        reserve.beforeWrite(first, bytes);
        Slot start = first.end();
        boolean marked = endsWithMark;
        try {
            writing.run();
            reserve.written();
        } catch (StorageFailure failure) {
            if (failure.isFull()) {
                batch.clear();
                active().takeBack(
                                disk,
                                active() == first ? start : active().header().start());
                endsWithMark = marked || active() != first;
                reserve.takenBack();
            }
            throw failure;
        }
    }

    /** Ends segments at this size from now on, if it is below the configured one. */
    public void limitSegments(long bytes) {
        segmentLimit = bytes;
    }

    /** Adds bytes to the batch. The caller has already moved the tail past them. */
    private void put(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            if (!batch.hasRemaining()) {
                write(length - done);
            }
            int n = Math.min(length - done, batch.remaining());
            batch.put(bytes, offset + done, n);
            done += n;
        }
    }

    private void putMark() {
        Segment segment = active();
        FsyncMark mark =
                new FsyncMark(segment.header().nonce(), segment.nextIndex() - 1, segment.chain());
        byte[] bytes = mark.encode(segment.tail());
        segment.extendTail(segment.tail() + bytes.length);
        put(bytes, 0, bytes.length);
        endsWithMark = true;
    }

    private void flush() {
        write(0);
    }

    /** Writes the buffered bytes, which end {@code missing} bytes before the tail. */
    private void write(int missing) {
        Segment segment = active();
        long to = segment.tail() - missing;
        if (batch.flip().hasRemaining()) {
            disk.writeDisplacing(segment.file(), to - batch.remaining(), batch);
            segment.watch().written(to - batch.limit(), batch);
        }
        batch.clear();
        segment.allocate(Math.max(segment.allocated(), to));
    }

    /**
     * Finishes the active segment and returns a new one. If the disk has no space for a new
     * segment, the current segment stays active and is returned.
     */
    private Segment roll() {
        flush();
        Segment last = active();
        disk.fsync(last.file());
        @Nullable Segment next = createSegment(last.end(), false);
        if (next == null) {
            reserve.setFull(true);
            return last;
        }
        disk.truncate(last.file(), last.tail());
        last.allocate(last.tail());
        segments.add(next);
        segmentsChanged();
        return next;
    }

    SegmentHeader header(Slot start, boolean reset) {
        UUID random = uuids.get();
        long nonce = random.getMostSignificantBits() ^ random.getLeastSignificantBits();
        return new SegmentHeader(cluster, start.index(), start.chain(), start.term(), reset, nonce);
    }

    /** Creates a segment file durably. Returns null if the disk is full. */
    private @Nullable Segment createSegment(Slot start, boolean reset) {
        SegmentHeader header = header(start, reset);
        String temporary = header.file() + TEMP_SUFFIX;
        if (!disk.tryCreate(temporary)) {
            return null;
        }
        long bytes = newSegmentBytes(segmentSize);
        if (!disk.tryWrite(temporary, 0, ByteBuffer.wrap(header.encode()))
                || !disk.tryZero(temporary, SegmentHeader.BYTES, bytes)) {
            disk.delete(temporary);
            return null;
        }
        disk.fsync(temporary);
        disk.rename(temporary, header.file());
        disk.fsyncDirectory(DirectoryLayout.LOG);
        Segment created = new Segment(header, bytes, new SegmentWatch(disk, header.file()));
        created.watch().written(0, ByteBuffer.wrap(header.encode()));
        return created;
    }

    /**
     * Durably removes the entries from index {@code from} on. The newest file is deleted first, so
     * a crash never leaves a gap. The cluster's first entry cannot be removed.
     */
    private void cut(long from) {
        long least = Math.max(2, segments.getFirst().firstIndex());
        if (from < least) {
            throw new IllegalStateException("cannot truncate the log from index " + from
                    + ", because the entries before index " + least + " must be kept");
        }
        deleteAfter(from);
        Segment segment = active();
        segment.watch().check(segment.tail(), false);
        Slot place = place(from);
        disk.truncate(segment.file(), place.position());
        disk.fsync(segment.file());
        segment.cut(place);
        segmentsChanged();
        endsWithMark = false;
    }

    /** Deletes the segments that start after {@code index}, newest first. */
    private void deleteAfter(long index) {
        while (active().firstIndex() > index) {
            disk.delete(active().file());
            disk.fsyncDirectory(DirectoryLayout.LOG);
            segments.removeLast();
            endsWithMark = false;
            segmentsChanged();
        }
    }

    /**
     * Durably deletes the segments that end before {@code firstIndex}, except the active segment.
     * The oldest file is deleted first, so a crash never leaves a gap.
     *
     * @param archive whether to move the files to the archive instead
     */
    public void compact(long firstIndex, boolean archive) {
        while (segments.size() > 1 && segments.get(1).firstIndex() <= firstIndex) {
            Segment oldest = segments.get(0);
            if (archive) {
                disk.archive(
                        oldest.file(),
                        ArchivedFiles.segment(oldest.firstIndex(), oldest.nextIndex() - 1));
            } else {
                disk.delete(oldest.file());
            }
            disk.fsyncDirectory(DirectoryLayout.LOG);
            segments.remove(0);
        }
        reserve.measure();
        segmentsChanged();
    }

    /**
     * Durably replaces the log with an empty log that starts after a durable snapshot.
     *
     * <ol>
     *   <li>Delete the segments that start after the new log's first index. The new segment will
     *       then sort last.
     *   <li>Create the new segment, with the reset flag in its header.
     *   <li>Delete the older segments, in any order.
     * </ol>
     *
     * <p>A crash before step 2 leaves a prefix of the old log, because step 1 deletes only entries
     * after the snapshot's index. A crash after step 2 leaves the new log, because the reset flag
     * makes recovery ignore older segments.
     */
    public void reset(SnapshotPoint snapshot) {
        Slot start = LogStart.after(snapshot);
        if (start.index() < segments.getFirst().firstIndex()) {
            throw new IllegalStateException("a log that begins with index "
                    + segments.getFirst().firstIndex() + " cannot restart at " + start.index());
        }
        deleteAfter(start.index());
        @Nullable Segment fresh = createSegment(start, true);
        List<Segment> old = List.copyOf(segments);
        begin(fresh);
        for (Segment segment : old) {
            if (segment.firstIndex() < start.index()) {
                disk.delete(segment.file());
            }
        }
        disk.fsyncDirectory(DirectoryLayout.LOG);
    }

    /** See {@link io.raftd.node.port.Storage#read}. */
    public List<Entry> read(long from, int maxBytes) {
        long first = segments.getFirst().firstIndex();
        long last = active().nextIndex() - 1;
        if (from < first || from > last) {
            throw new IllegalArgumentException(
                    "index " + from + " is outside the log's range " + first + " to " + last);
        }
        List<Entry> entries = new ArrayList<>();
        int space = maxBytes;
        for (long next = from; next <= last; next = from + entries.size()) {
            Segment segment = segments.get(holding(next));
            if (next > Math.max(from, segment.firstIndex())) {
                // The reader has stopped within the segment, before an entry that does not fit.
                break;
            }
            for (Entry entry : new LiveSegmentReader(disk, segment).read(next, space)) {
                if (entry.length() > space && !entries.isEmpty()) {
                    return entries;
                }
                entries.add(entry);
                space -= entry.length();
            }
        }
        return entries;
    }

    /** See {@link io.raftd.node.port.StorageRepair#verify}. */
    public long verify(long from) {
        long start = Math.min(Math.max(from, firstIndex()), active().nextIndex());
        return new LiveSegmentReader(disk, segments.get(holding(start))).verify(start);
    }

    /** Returns the list position of the segment that holds {@code index}. */
    private int holding(long index) {
        int i = segments.size() - 1;
        while (segments.get(i).firstIndex() > index) {
            i--;
        }
        return i;
    }

    /**
     * Writes a mark if none follows the last batch, and preallocates one step if needed. Both
     * changes are durable on return.
     */
    public void idle() {
        boolean marked = leaveMark();
        boolean zeroed = reserve.refill(active());
        if (marked || zeroed) {
            disk.fsync(active().file());
        }
    }

    /** Durably writes a mark after the last batch, unless there is one already. */
    public void seal() {
        if (leaveMark()) {
            disk.fsync(active().file());
        }
    }

    /** Returns whether a mark was written. The log does without one that does not fit. */
    private boolean leaveMark() {
        if (endsWithMark) {
            return false;
        }
        try {
            writeOrTakeBack(FsyncMark.BYTES, () -> writeBatch(List.of()));
            return true;
        } catch (StorageFailure failure) {
            if (!failure.isFull()) {
                throw failure;
            }
            return false;
        }
    }

    /** Has the next check read the whole of a file, if that is part of this log. */
    public void suspect(String file) {
        segments.stream()
                .filter(each -> each.file().equals(file))
                .forEach(
                        each -> each.watch().suspect(new LiveSegmentReader(disk, each)::verifyAll));
    }

    private void checkSegments() {
        segments.forEach(each -> each.watch().check(each.tail(), each == active()));
    }

    private boolean isDamaged() {
        return segments.stream().anyMatch(each -> each.watch().isDamaged());
    }

    /** Checks the files, and says what has happened to each one that is lost. */
    public List<String> losses() {
        boolean wasDamaged = isDamaged();
        checkSegments();
        if (isDamaged() && !wasDamaged) {
            // The reader has stopped at the first defect, and a start would fail on a second.
            files().forEach(this::suspect);
            checkSegments();
        }
        return segments.stream()
                .flatMap(each -> Stream.ofNullable(each.watch().loss()))
                .toList();
    }

    /**
     * Makes the log go on without its lost files; see
     * {@link io.raftd.node.port.StorageRepair#rewrite}. Returns false if the disk is full. The
     * files before a gap stay on disk, but are no longer part of this log.
     */
    public boolean rewrite(LogTail tail, long neededFrom) {
        batch.clear();
        endsWithMark = false;
        boolean fits = new LogRewrite(disk, this, segments, tail).run(neededFrom);
        segmentsChanged();
        if (fits) {
            idle();
        }
        return fits;
    }

    /** Returns the place just before a stored entry. */
    Slot place(long index) {
        return new LiveSegmentReader(disk, segments.get(holding(index))).place(index);
    }

    public long firstIndex() {
        return segments.getFirst().firstIndex();
    }

    /** Returns the files of the log, oldest first. */
    public List<String> files() {
        return segments.stream().map(Segment::file).toList();
    }

    public LogUsage stats() {
        return new LogUsage(
                sealed,
                active().stats(),
                reserve.freeBytes(),
                reserve.isFull(),
                reserve.preallocated(active()));
    }

    private Segment active() {
        return segments.getLast();
    }

    private void segmentsChanged() {
        sealed = segments.stream()
                .limit(Math.max(0, segments.size() - 1))
                .map(Segment::stats)
                .toList();
    }
}
