package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.Segment.Slot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads one log segment in order. A segment holds records and {@link FsyncMark}s. For each record
 * or mark, the scanner verifies the checksum. It also checks that the record or mark contains the
 * checksum of the previous record.
 */
public final class SegmentScanner {
    private static final int BUFFER = 256 << 10;
    private static final byte[] ZEROS = new byte[BUFFER];

    private final FailStopFiles disk;
    private final String file;
    private final long nonce;
    private final long end;
    private long index;
    private long position;
    private int chain;
    private long term;

    /** The read buffer. {@code buffer[at]} is the byte at file offset {@code position}. */
    private byte[] buffer;

    private int at;
    private int limit;
    private @Nullable Entry entry;
    private @Nullable FsyncMark mark;
    private @Nullable String defect;
    private boolean wrongChecksum;

    /** The result of {@link #next}. */
    enum Found {
        RECORD,
        MARK,
        /** The end of the file, zeros, or invalid bytes. Only invalid bytes set {@link #defect}. */
        NOTHING
    }

    /**
     * Describes the bytes that remain after the point where the scan stopped.
     *
     * @param zeros whether all remaining bytes are zero
     * @param markOffset the offset of a valid mark in the remaining bytes, or 0 if there is none.
     *     Such a mark proves that all preceding bytes were durable.
     */
    record Rest(boolean zeros, long markOffset) {}

    SegmentScanner(FailStopFiles disk, SegmentHeader header, Slot start, long end) {
        this(disk, header.file(), header, start, end);
    }

    /** Scans a segment that may have been renamed to {@code file}. */
    SegmentScanner(FailStopFiles disk, String file, SegmentHeader header, Slot start, long end) {
        this.disk = disk;
        this.file = file;
        this.nonce = header.nonce();
        this.end = end;
        this.index = start.index();
        this.position = start.position();
        this.chain = start.chain();
        this.term = start.term();
        this.buffer = new byte[(int) Math.min(BUFFER, Math.max(end - position, FsyncMark.BYTES))];
    }

    Found next() {
        if (fill(Integer.BYTES) < Integer.BYTES) {
            return Found.NOTHING;
        }
        int first = ByteBuffer.wrap(buffer).getInt(at);
        if (first == 0) {
            return Found.NOTHING;
        }
        return first == FsyncMark.MAGIC ? nextMark() : nextRecord(first);
    }

    /** Skips any marks and returns the next record, which must exist. */
    Entry nextRecord() {
        Found found = next();
        while (found == Found.MARK) {
            found = next();
        }
        if (found == Found.NOTHING) {
            String reason = "index " + index + ": " + Objects.requireNonNullElse(defect, "missing");
            throw Defect.damage(file, position, reason).failure();
        }
        return entry();
    }

    /** Returns whether the scan stopped at a whole record whose checksum is wrong. */
    boolean hasWrongChecksum() {
        return wrongChecksum;
    }

    private Found nextMark() {
        @Nullable
        FsyncMark m = fill(FsyncMark.BYTES) < FsyncMark.BYTES
                ? null
                : FsyncMark.decode(buffer, at, position);
        if (m == null || !m.equals(new FsyncMark(nonce, index - 1, chain))) {
            defect = "damaged fsync mark";
            return Found.NOTHING;
        }
        mark = m;
        advance(FsyncMark.BYTES);
        return Found.MARK;
    }

    private Found nextRecord(int length) {
        boolean possible =
                length >= Entry.HEADER && length <= Entry.MAX_BYTES && length <= end - position;
        int available = fill(possible ? length : Entry.HEADER);
        defect = Entry.defect(buffer, at, available);
        if (defect != null) {
            wrongChecksum = possible && available >= length && !Entry.hasValidChecksum(buffer, at);
            return Found.NOTHING;
        }
        Entry e = Entry.view(buffer, at);
        if (e.index() != index || e.previousCrc() != chain) {
            defect = String.format(
                    Locale.ROOT,
                    "found index %d with previous checksum %08x, but expected index %d with"
                            + " previous checksum %08x",
                    e.index(),
                    e.previousCrc(),
                    index,
                    chain);
            return Found.NOTHING;
        }
        entry = e;
        index++;
        chain = e.crc();
        term = e.term();
        advance(e.length());
        return Found.RECORD;
    }

    private void advance(int bytes) {
        at += bytes;
        position += bytes;
    }

    /**
     * Reads until the buffer holds {@code wanted} bytes or the file ends. Returns the number of
     * bytes available.
     */
    private int fill(int wanted) {
        int kept = limit - at;
        if (kept < wanted) {
            byte[] to = wanted > buffer.length ? new byte[wanted] : buffer;
            System.arraycopy(buffer, at, to, 0, kept);
            buffer = to;
            at = 0;
            int space = (int) Math.min(buffer.length - kept, end - position - kept);
            limit = kept + disk.read(file, position + kept, ByteBuffer.wrap(buffer, kept, space));
        }
        return limit - at;
    }

    Rest rest() {
        boolean zeros = true;
        byte[] b = new byte[(int) Math.min(BUFFER, end - position)];
        for (long from = position; from < end; from += BUFFER - FsyncMark.BYTES) {
            int n = disk.read(
                    file, from, ByteBuffer.wrap(b, 0, (int) Math.min(BUFFER, end - from)));
            for (int i = nonZero(b, 0, n); i < n; i = nonZero(b, i + 1, n)) {
                zeros = false;
                if (b[i] == FsyncMark.MAGIC >>> 24
                        && n - i >= FsyncMark.BYTES
                        && isOurs(FsyncMark.decode(b, i, from + i))) {
                    return new Rest(false, from + i);
                }
            }
        }
        return new Rest(zeros, 0);
    }

    /**
     * Returns the index of the first non-zero byte in the range, or {@code end} if there is none.
     */
    private static int nonZero(byte[] b, int from, int end) {
        int at = Arrays.mismatch(b, from, end, ZEROS, 0, end - from);
        return at < 0 ? end : from + at;
    }

    private boolean isOurs(@Nullable FsyncMark m) {
        return m != null && m.nonce() == nonce;
    }

    /** Returns a copy of the entry that does not share the read buffer. */
    public static Entry copy(Entry e) {
        return Entry.view(Arrays.copyOfRange(e.buffer(), e.offset(), e.offset() + e.length()), 0);
    }

    /**
     * Returns the last record found. The next call to {@link #next} may overwrite the record's
     * bytes.
     */
    Entry entry() {
        return Objects.requireNonNull(entry);
    }

    /** Returns the last mark found. */
    FsyncMark mark() {
        return Objects.requireNonNull(mark);
    }

    /** Returns the scanner's place in the log, just after the last record or mark found. */
    Slot place() {
        return new Slot(index, position, chain, term);
    }

    long index() {
        return index;
    }

    long position() {
        return position;
    }

    /** Returns why the scan stopped, or null if it stopped at zeros or at the end of the file. */
    @Nullable
    String defect() {
        return defect;
    }
}
