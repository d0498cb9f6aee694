package io.raftd.storage.snapshot;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.DirectoryLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a snapshot file. It names the cluster and the snapshot's position in the log.
 *
 * <pre>
 *   offset  bytes  field (big-endian)
 *        0      8  magic, "raftsnap"
 *        8      4  format version, 1
 *       12      4  CRC32C of the whole header except this field
 *       16      4  length of the header
 *       20      4  record CRC of the last entry included in the snapshot
 *       24     16  cluster id
 *       40      8  index of the last included entry
 *       48      8  its term
 *       56      8  its cluster time in ms
 *       64      8  its wall time in ms since 1970
 *       72      8  index of the newest configuration up to that entry
 *       80         that configuration, encoded by {@link ConfigurationCodec}
 * </pre>
 *
 * The state follows the header, as described in {@link SnapshotWriter}.
 */
public record SnapshotHeader(UUID cluster, SnapshotPoint point) {
    /** The size of the fixed part of the header, which precedes the configuration. */
    static final int FIXED = 80;

    /** The maximum header size that a reader accepts. */
    static final int MAX_BYTES = 1 << 20;

    /** The offset of the length field. */
    static final int LENGTH_AT = 16;

    /** The version of the snapshot format. */
    public static final int VERSION = 1;

    private static final long MAGIC = 0x72616674736E6170L;
    private static final int CRC_AT = 12;
    private static final Pattern NAME = Pattern.compile("(\\d{20})-(0|[1-9]\\d{0,18})\\.snap");

    /** The index and term in a snapshot's file name. */
    public record Name(long index, long term) {}

    /** Returns the file name, within the data directory, for a snapshot at an index and term. */
    public static String file(long index, long term) {
        return DirectoryLayout.SNAPSHOTS + "/"
                + String.format(Locale.ROOT, "%020d-%d.snap", index, term);
    }

    /** Returns the index and term in a snapshot's file name, or null for any other name. */
    public static @Nullable Name name(String file) {
        Matcher m = NAME.matcher(file);
        if (!m.matches() || file.compareTo("09223372036854775808") >= 0) {
            return null;
        }
        long term = Long.parseUnsignedLong(m.group(2));
        return term < 0 ? null : new Name(Long.parseLong(m.group(1)), term);
    }

    /** Returns the snapshot's file name within the data directory. */
    public String file() {
        return file(point.index(), point.term());
    }

    byte[] encode() {
        byte[] configuration = ConfigurationCodec.encode(point.configuration());
        ByteBuffer b = ByteBuffer.allocate(FIXED + configuration.length);
        b.putLong(0, MAGIC).putInt(8, VERSION);
        b.putInt(LENGTH_AT, b.capacity()).putInt(20, point.chain());
        b.putLong(24, cluster.getMostSignificantBits())
                .putLong(32, cluster.getLeastSignificantBits());
        b.putLong(40, point.index()).putLong(48, point.term());
        b.putLong(56, point.clusterTimeMs()).putLong(64, point.wallTimeMs());
        b.putLong(72, point.configurationIndex()).put(FIXED, configuration);
        return b.putInt(CRC_AT, crc(b.array())).array();
    }

    /** Returns whether the first {@code n} bytes match the magic number, or a prefix of it. */
    public static boolean matchesMagic(byte[] bytes, int n) {
        int compared = Math.min(n, Long.BYTES);
        byte[] magic = ByteBuffer.allocate(Long.BYTES).putLong(0, MAGIC).array();
        return Arrays.equals(bytes, 0, compared, magic, 0, compared);
    }

    /**
     * Returns why the length field in the fixed part is invalid, or null if it is valid. The caller
     * has already checked the magic number.
     */
    static @Nullable String defect(byte[] fixed) {
        int length = ByteBuffer.wrap(fixed).getInt(LENGTH_AT);
        return length < FIXED || length > MAX_BYTES
                ? "header length " + length + " is outside the valid range " + FIXED + " to "
                        + MAX_BYTES
                : null;
    }

    /**
     * Decodes {@code bytes}, which must hold exactly one header.
     *
     * @throws IllegalArgumentException if the header is invalid
     */
    static SnapshotHeader decode(byte[] bytes) {
        ByteBuffer b = ByteBuffer.wrap(bytes);
        int stored = b.getInt(CRC_AT);
        int actual = crc(bytes);
        if (stored != actual) {
            throw new IllegalArgumentException(
                    "wrong header checksum: stored %08x, computed %08x".formatted(stored, actual));
        }
        if (b.getInt(8) != VERSION) {
            throw new IllegalArgumentException("snapshot format " + b.getInt(8)
                    + " is not supported by this release of raftd");
        }
        Configuration configuration =
                ConfigurationCodec.decode(Arrays.copyOfRange(bytes, FIXED, bytes.length));
        return new SnapshotHeader(
                new UUID(b.getLong(24), b.getLong(32)),
                new SnapshotPoint(
                        b.getLong(40),
                        b.getLong(48),
                        b.getInt(20),
                        b.getLong(56),
                        b.getLong(64),
                        b.getLong(72),
                        configuration));
    }

    /** Computes the checksum of a header. */
    public static int crc(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, CRC_AT);
        crc.update(header, CRC_AT + 4, header.length - CRC_AT - 4);
        return (int) crc.getValue();
    }
}
