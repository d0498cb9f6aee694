package io.raftd.raft.model;

import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A log entry, backed by its encoded record. The record is the entry's binary form. The leader
 * encodes the record and computes its checksum once. All nodes then store, send and verify exactly
 * those bytes.
 *
 * <pre>
 *   offset  bytes  field (big-endian)
 *        0      4  length of the record, {@value #HEADER} to {@value #MAX_BYTES}
 *        4      4  CRC32C of the whole record except this field
 *        8      4  the previous record's CRC; for index 1, a seed derived from the cluster id
 *       12      1  version, {@value #VERSION}
 *       13      1  type, see {@link EntryType}
 *       14      1  codec of the payload: 0 (uncompressed)
 *       15      1  flags: 0
 *       16      8  index, from 1
 *       24      8  term; 0 only for the cluster's bootstrap entry
 *       32      8  cluster time in ms: the leader's monotonic clock; never decreases
 *       40      8  wall time of its creation in ms since 1970, for display only
 *       48         payload
 * </pre>
 *
 * Each CRC covers the previous record's CRC, so the records form a chain. The chain detects a
 * record that is intact but in the wrong place.
 */
public final class Entry {
    /** The size of the record header, in bytes. */
    public static final int HEADER = 48;

    /** The maximum size of a record, in bytes. */
    public static final int MAX_BYTES = 16 << 20;

    private static final int VERSION = 1;

    private final byte[] buffer;
    private final int offset;
    private final int length;
    private final long index;
    private final long term;

    private Entry(byte[] buffer, int offset, int length) {
        this.buffer = buffer;
        this.offset = offset;
        this.length = length;
        this.index = Binary.getLong(buffer, offset + 16);
        this.term = Binary.getLong(buffer, offset + 24);
    }

    /** The header fields that the leader assigns: the position in the log and the timestamps. */
    public record Place(
            long index, long term, int previousCrc, long clusterTimeMs, long wallTimeMs) {}

    public static Entry encode(EntryType type, Place place, byte[] payload) {
        int length = HEADER + payload.length;
        if (length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the record is too large: " + length + " bytes; the limit is " + MAX_BYTES);
        }
        byte[] b = new byte[length];
        Binary.putInt(b, 0, length);
        Binary.putInt(b, 8, place.previousCrc);
        b[12] = VERSION;
        b[13] = type.code();
        Binary.putLong(b, 16, place.index);
        Binary.putLong(b, 24, place.term);
        Binary.putLong(b, 32, place.clusterTimeMs);
        Binary.putLong(b, 40, place.wallTimeMs);
        System.arraycopy(payload, 0, b, HEADER, payload.length);
        Binary.putInt(b, 4, crc(b, 0, length));
        return new Entry(b, 0, length);
    }

    /**
     * Returns the first entry of a new cluster's log, at index 1 and term 0. It counts as
     * committed, because every initial member stores it during bootstrap.
     */
    public static Entry genesis(UUID clusterId, Configuration configuration, long wallTimeMs) {
        Place place = new Place(1, 0, chainSeed(clusterId), 0, wallTimeMs);
        return encode(EntryType.CONFIGURATION, place, ConfigurationCodec.encode(configuration));
    }

    /**
     * Returns the seed of a cluster's checksum chain. The first record has no predecessor, so it
     * stores this seed as the previous record's CRC.
     */
    public static int chainSeed(UUID clusterId) {
        byte[] id = new byte[16];
        Binary.putLong(id, 0, clusterId.getMostSignificantBits());
        Binary.putLong(id, 8, clusterId.getLeastSignificantBits());
        CRC32C crc = new CRC32C();
        crc.update(id, 0, id.length);
        return (int) crc.getValue();
    }

    /** Checks only the checksum of a record. All its bytes must be present. */
    public static boolean hasValidChecksum(byte[] b, int offset) {
        return Binary.getInt(b, offset + 4) == crc(b, offset, Binary.getInt(b, offset));
    }

    /**
     * Validates the record at {@code offset}. The record must fit in {@code available} bytes and
     * match its checksum. Its version, type, codec and flags must be known. The length field is
     * untrusted, so it is never used to allocate memory.
     *
     * @return a description of the defect, or null if the record is valid
     */
    public static @Nullable String defect(byte[] b, int offset, int available) {
        if (available < HEADER) {
            return "record header of " + HEADER + " bytes is truncated after " + available
                    + " bytes";
        }
        int length = Binary.getInt(b, offset);
        if (length < HEADER || length > MAX_BYTES) {
            return "record length " + length + " is outside the valid range " + HEADER + " to "
                    + MAX_BYTES;
        }
        if (length > available) {
            return "record of " + length + " bytes is truncated after " + available + " bytes";
        }
        int stored = Binary.getInt(b, offset + 4);
        int actual = crc(b, offset, length);
        if (stored != actual) {
            return "wrong record checksum: stored %08x, computed %08x".formatted(stored, actual);
        }
        if (b[offset + 12] != VERSION
                || !EntryType.isKnown(b[offset + 13])
                || b[offset + 14] != 0
                || b[offset + 15] != 0) {
            return "unsupported record: version %d, type %d, codec %d, flags %d"
                    .formatted(b[offset + 12], b[offset + 13], b[offset + 14], b[offset + 15]);
        }
        return null;
    }

    /**
     * Wraps the record at {@code offset} without copying it. The caller must have validated it with
     * {@link #defect} and must not modify the bytes afterwards.
     */
    public static Entry view(byte[] b, int offset) {
        return new Entry(b, offset, Binary.getInt(b, offset));
    }

    private static int crc(byte[] b, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(b, offset, 4);
        crc.update(b, offset + 8, length - 8);
        return (int) crc.getValue();
    }

    public long index() {
        return index;
    }

    public long term() {
        return term;
    }

    public EntryType type() {
        return EntryType.of(buffer[offset + 13]);
    }

    public int crc() {
        return Binary.getInt(buffer, offset + 4);
    }

    public int previousCrc() {
        return Binary.getInt(buffer, offset + 8);
    }

    /** Returns the entry's cluster time, the only clock that the state machine may use. */
    public long clusterTimeMs() {
        return Binary.getLong(buffer, offset + 32);
    }

    /**
     * Returns the leader's wall time at creation, in ms since the epoch. It is for display only.
     */
    public long wallTimeMs() {
        return Binary.getLong(buffer, offset + 40);
    }

    /**
     * Returns the backing array, which must not be modified. The record starts at {@link #offset}.
     */
    public byte[] buffer() {
        return buffer;
    }

    public int offset() {
        return offset;
    }

    /** Returns the size of the record in bytes, including the header. */
    public int length() {
        return length;
    }

    public int payloadOffset() {
        return offset + HEADER;
    }

    public int payloadLength() {
        return length - HEADER;
    }

    /** Returns a copy of the payload. */
    public byte[] payload() {
        return Arrays.copyOfRange(buffer, payloadOffset(), offset + length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entry e
                && Arrays.equals(
                        buffer, offset, offset + length, e.buffer, e.offset, e.offset + e.length);
    }

    @Override
    public int hashCode() {
        return crc();
    }

    @Override
    public String toString() {
        return "(" + index + "," + term + ")";
    }
}
