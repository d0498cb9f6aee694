package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.Defect.Kind;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.Segment.Slot;
import io.raftd.storage.log.SegmentScanner.Found;
import io.raftd.storage.log.SegmentScanner.Rest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies a whole log without changing it, and reports the contents to a
 * {@link LogVisitor}. The scan classifies each problem, for example as a torn write (interrupted by
 * a crash) or as damage (durable data has changed or is missing).
 */
public final class LogScan {
    private final FailStopFiles disk;
    private final LogStart logStart;
    private final @Nullable UUID cluster;
    private final @Nullable SnapshotPoint snapshot;
    private final LogVisitor visitor;

    /**
     * Where the next segment must start. Null if unknown, for example after a damaged segment. The
     * scan then trusts the next segment's header.
     */
    private @Nullable Slot expected;

    private long term;

    private LogScan(FailStopFiles disk, LogStart logStart, LogVisitor visitor) {
        this.disk = disk;
        this.logStart = logStart;
        this.cluster = logStart.cluster();
        this.snapshot = logStart.snapshot();
        this.visitor = visitor;
    }

    /**
     * Scans the log. If {@code logStart} names no cluster, segments of any cluster are accepted.
     */
    public static void run(FailStopFiles disk, LogStart logStart, LogVisitor visitor) {
        new LogScan(disk, logStart, visitor).run();
    }

    private void run() {
        List<String> segments = new ArrayList<>();
        for (String name : disk.list(DirectoryLayout.LOG)) {
            if (name.endsWith(SegmentedLog.TEMP_SUFFIX)) {
                visitor.defect(new Defect(Kind.LEFTOVER, file(name), 0, "an unfinished segment"));
            } else if (DirectoryLayout.firstIndexOfSegment(name) == 0) {
                visitor.defect(Defect.damage(file(name), 0, "not a log segment"));
            } else {
                segments.add(name);
            }
        }
        skipObsolete(segments);
        CoveredGap repair = new CoveredGap(disk, logStart);
        skip(
                segments.subList(0, repair.segmentsBefore(segments)),
                "the segment is not needed, because the snapshot covers it and the gap after it");
        for (int i = 0; i < segments.size(); i++) {
            if (i == 0) {
                expected = logStart.start(DirectoryLayout.firstIndexOfSegment(segments.getFirst()));
            }
            boolean newest = i == segments.size() - 1;
            long limit = !newest && repair.mayOverlap(segments.get(i + 1))
                    ? DirectoryLayout.firstIndexOfSegment(segments.get(i + 1))
                    : Long.MAX_VALUE;
            scan(segments.get(i), newest, limit);
        }
    }

    /**
     * Detects an interrupted log reset. A reset replaces the whole log with an empty log. It
     * creates a segment whose header has the reset flag, and then deletes all older segments. If
     * older segments remain, this method reports them as leftovers and removes them from the list.
     */
    private void skipObsolete(List<String> segments) {
        if (segments.size() < 2) {
            return;
        }
        String newest = segments.getLast();
        byte[] head = disk.readAll(file(newest), SegmentHeader.BYTES);
        if (SegmentHeader.defect(head) == null && beginsAgain(SegmentHeader.decode(head), newest)) {
            skip(
                    segments.subList(0, segments.size() - 1),
                    "the segment is left over from an old log that was replaced by " + newest);
        }
    }

    private void skip(List<String> leftovers, String reason) {
        leftovers.forEach(name -> visitor.defect(new Defect(Kind.LEFTOVER, file(name), 0, reason)));
        leftovers.clear();
    }

    private boolean beginsAgain(SegmentHeader header, String name) {
        return header.reset()
                && header.file().equals(file(name))
                && (cluster == null || header.cluster().equals(cluster));
    }

    private static String file(String name) {
        return DirectoryLayout.LOG + "/" + name;
    }

    /** Scans a segment. Its entries from the index {@code limit} on are left over from a repair. */
    private void scan(String name, boolean newest, long limit) {
        String file = file(name);
        long bytes = disk.size(file);
        @Nullable String gap = gap(DirectoryLayout.firstIndexOfSegment(name));
        if (gap == null && bytes == 0 && newest) {
            visitor.defect(new Defect(
                    Kind.LEFTOVER,
                    file,
                    0,
                    "the file is empty because its creation was interrupted"));
            return;
        }
        byte[] head = disk.readAll(file, SegmentHeader.BYTES);
        @Nullable Defect defect = checkHeader(file, head, gap, newest);
        if (defect != null) {
            visitor.defect(defect);
            expected = null;
            return;
        }
        SegmentHeader header = SegmentHeader.decode(head);
        if (cluster != null && !header.cluster().equals(cluster)) {
            visitor.defect(new Defect(
                    Kind.FOREIGN,
                    file,
                    0,
                    "the file belongs to cluster " + header.cluster() + ", not " + cluster));
        }
        visitor.segment(header, bytes);
        term = header.previousTerm();
        SegmentScanner scanner = new SegmentScanner(disk, header, header.start(), bytes);
        records(file, scanner, limit);
        @Nullable
        Defect broken = scanner.index() == limit
                ? overlap(file, scanner)
                : classifyTail(file, scanner, newest);
        if (broken != null) {
            visitor.defect(broken);
        }
        expected = broken != null && broken.kind() == Kind.DAMAGE ? null : scanner.place();
    }

    /** Checks a segment's header and its place in the log. Returns null if both are valid. */
    private @Nullable Defect checkHeader(
            String file, byte[] head, @Nullable String gap, boolean newest) {
        if (gap != null) {
            return Defect.damage(file, 0, gap);
        }
        @Nullable String invalid = SegmentHeader.defect(head);
        if (invalid != null) {
            return damage(file, 0, invalid, newest);
        }
        @Nullable String misplaced = misplaced(SegmentHeader.decode(head), file);
        return misplaced == null ? null : Defect.damage(file, 0, misplaced);
    }

    private static Defect damage(String file, long offset, String reason, boolean newest) {
        return newest
                ? Defect.damage(file, offset, reason)
                : Defect.damageOfSealed(file, offset, reason);
    }

    private @Nullable String gap(long first) {
        if (expected == null || first == expected.index()) {
            return null;
        }
        return first > expected.index()
                ? "the segment begins with index " + first
                        + ", but the preceding entries from index " + expected.index()
                        + " onwards are missing"
                : "the segment begins with index " + first
                        + ", but overlaps earlier files that end at index "
                        + (expected.index() - 1);
    }

    private @Nullable String misplaced(SegmentHeader header, String file) {
        if (!header.file().equals(file)) {
            return "the header belongs to a different file, " + header.file();
        }
        if (expected != null
                && header.cluster().equals(cluster)
                && (header.chain() != expected.chain()
                        || header.previousTerm() != expected.term())) {
            return String.format(
                    Locale.ROOT,
                    "the segment expects the previous record to have checksum %08x and term %d,"
                            + " but that record has checksum %08x and term %d",
                    header.chain(),
                    header.previousTerm(),
                    expected.chain(),
                    expected.term());
        }
        return null;
    }

    private void records(String file, SegmentScanner scanner, long limit) {
        while (scanner.index() < limit) {
            Found found = scanner.next();
            if (found == Found.NOTHING) {
                break;
            }
            if (found == Found.MARK) {
                visitor.mark(scanner.mark(), scanner.position() - FsyncMark.BYTES);
                continue;
            }
            Entry entry = scanner.entry();
            long position = scanner.position() - entry.length();
            if (entry.term() < term) {
                visitor.defect(Defect.damage(
                        file, position, "term " + entry.term() + " after term " + term));
            }
            term = entry.term();
            if (contradicts(entry)) {
                String reason = String.format(
                        Locale.ROOT,
                        "found checksum %08x for entry %s, but the snapshot at that index expects"
                                + " %08x",
                        entry.crc(),
                        entry,
                        Objects.requireNonNull(snapshot).chain());
                visitor.defect(Defect.damage(file, position, reason));
            }
            visitor.record(entry, position);
        }
        visitor.end(scanner.position());
    }

    /**
     * Describes the rest of a segment whose successor begins here, or returns null if it is empty.
     */
    private static @Nullable Defect overlap(String file, SegmentScanner scanner) {
        String reason = "the entries from index " + scanner.index()
                + " onwards are superseded by the next segment";
        return scanner.rest().zeros()
                ? null
                : new Defect(Kind.LEFTOVER, file, scanner.position(), reason);
    }

    /** Returns whether the entry has the snapshot's index and term but a different checksum. */
    private boolean contradicts(Entry entry) {
        return snapshot != null
                && entry.index() == snapshot.index()
                && entry.term() == snapshot.term()
                && entry.crc() != snapshot.chain();
    }

    /**
     * Classifies the bytes after the last valid record or {@link FsyncMark}. Returns null if these
     * bytes are all zero.
     *
     * <p>Each segment is fsynced before the next segment is created, so invalid bytes in an older
     * segment are damage. In the newest segment, invalid bytes are damage if a mark follows them,
     * because the mark proves that they were durable. Otherwise they are a torn write. Gaps between
     * segments are detected when the next segment is scanned.
     */
    private static @Nullable Defect classifyTail(
            String file, SegmentScanner scanner, boolean newest) {
        Rest rest = scanner.rest();
        if (rest.zeros()) {
            return null;
        }
        String cause = scanner.defect() == null
                ? "unexpected data after a run of zeros"
                : scanner.defect();
        String text = "index " + scanner.index() + ": " + cause;
        if (newest && rest.markOffset() == 0) {
            return new Defect(Kind.TORN, file, scanner.position(), "torn write from " + text);
        }
        String durable = newest
                ? "; the data was durable according to the fsync mark at offset "
                        + rest.markOffset()
                : "";
        return damage(file, scanner.position(), text + durable, newest)
                .in(scanner.index(), scanner.hasWrongChecksum() ? "wrong checksum" : cause);
    }
}
