package io.raftd.storage.log;

import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.log.Segment.Slot;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header in the first {@value #BYTES} bytes of a log segment file.
 *
 * <pre>
 *   offset  bytes  field (big-endian)
 *        0      8  magic, "raftdlog"
 *        8      4  format version, 1
 *       12      4  CRC32C of all {@value #BYTES} bytes except this field
 *       16     16  cluster id
 *       32      8  index of the first record; also the file's name
 *       40      4  CRC of the preceding record, from which the checksum chain continues
 *       44      4  reset flag: 1 if the log restarts with this segment, as after a snapshot; else 0
 *       48      8  random nonce, unique to this file
 *       56      8  term of the preceding record, or 0 if the first index is 1
 *       64         zeros
 * </pre>
 *
 * @param chain the CRC of the record before this segment
 * @param previousTerm the term of that record
 * @param reset the reset flag, which means that earlier segments are not part of the log
 */
public record SegmentHeader(
        UUID cluster, long firstIndex, int chain, long previousTerm, boolean reset, long nonce) {
    public static final int BYTES = 4096;

    private static final long MAGIC = 0x72616674646C6F67L;
    private static final int VERSION = 1;
    private static final int CRC_AT = 12;

    /** Returns the segment's file name within the data directory. */
    public String file() {
        return file(firstIndex);
    }

    /** Returns the name, within the data directory, of the segment that starts at an index. */
    public static String file(long firstIndex) {
        return DirectoryLayout.LOG + "/" + String.format(Locale.ROOT, "%020d", firstIndex) + ".log";
    }

    /** Returns the position of the segment's first record. */
    Slot start() {
        return new Slot(firstIndex, BYTES, chain, previousTerm);
    }

    public byte[] encode() {
        ByteBuffer b = ByteBuffer.allocate(BYTES);
        b.putLong(0, MAGIC).putInt(8, VERSION);
        b.putLong(16, cluster.getMostSignificantBits())
                .putLong(24, cluster.getLeastSignificantBits());
        b.putLong(32, firstIndex).putInt(40, chain).putInt(44, reset ? 1 : 0);
        b.putLong(48, nonce).putLong(56, previousTerm);
        return b.putInt(CRC_AT, crc(b.array())).array();
    }

    /** Returns why {@code b} is not a valid header, or null if it is valid. */
    public static @Nullable String defect(byte[] b) {
        if (b.length < BYTES) {
            return "the segment header is truncated after " + b.length + " of " + BYTES + " bytes";
        }
        ByteBuffer in = ByteBuffer.wrap(b);
        if (in.getLong(0) != MAGIC) {
            return "not a log segment";
        }
        int stored = in.getInt(CRC_AT);
        int actual = crc(b);
        if (stored != actual) {
            return String.format(
                    Locale.ROOT,
                    "wrong header checksum: stored %08x, computed %08x",
                    stored,
                    actual);
        }
        if (in.getInt(8) != VERSION) {
            return "segment format " + in.getInt(8) + " is not supported by this release of raftd";
        }
        return null;
    }

    /** Decodes a header that {@link #defect} has accepted. */
    public static SegmentHeader decode(byte[] b) {
        ByteBuffer in = ByteBuffer.wrap(b);
        return new SegmentHeader(
                new UUID(in.getLong(16), in.getLong(24)),
                in.getLong(32),
                in.getInt(40),
                in.getLong(56),
                in.getInt(44) == 1,
                in.getLong(48));
    }

    private static int crc(byte[] b) {
        CRC32C crc = new CRC32C();
        crc.update(b, 0, CRC_AT);
        crc.update(b, CRC_AT + 4, BYTES - CRC_AT - 4);
        return (int) crc.getValue();
    }
}
