package io.raftd.kv.history;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.Value;
import io.raftd.node.port.DiskPlan;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The encodings of a {@link RecordedChange}. Each stored change begins and ends with the same
 * four-byte <i>frame</i>, which gives its format and length. So formats can be mixed in one file,
 * and the files can be read in either direction. The numbers in parentheses are sizes in bytes:
 *
 * <pre>
 *   change = frame(4) revision(8) index(4) log index(8) time(8) distance(8) linked after(8)
 *            length(2) key cell cell CRC32C(4) frame(4)
 *   frame  = format(4 bits, its code) length(28 bits)
 *   cell   = -1(4) | length(4) value create revision(8) mod revision(8) version(8) lease(8)
 * </pre>
 *
 * <p>A cell is -1 if the key does not exist. The old cell comes before the new one. The
 * <i>index</i> is the number of earlier changes in the same revision, and the <i>log index</i>
 * identifies the Raft log entry that made the change.
 *
 * <p>The <i>distance</i> is the number of bytes back to the key's previous change, or 0 if there is
 * none or it is unknown. Because the distance is relative, the encoded bytes are valid at any
 * offset in the history, and can be copied to another node.
 *
 * <p><i>Linked after</i> is a revision that says when a distance of 0 can be trusted. A node
 * remembers a deleted key only for a while, and when it recorded this change, it may have forgotten
 * the deletions up to that revision. If the key was deleted by then and is now created again, the
 * distance may be 0 although the key has a previous change.
 */
enum ChangeFormat {
    /**
     * The format in which each number has the fixed size that the class comment shows. A cluster
     * writes only this format while its feature level is below
     * {@value History#BACK_REFERENCE_LEVEL}.
     */
    FIXED(0),

    /**
     * The format in which numbers have a variable length (unsigned LEB128), except for the frames
     * and the checksum. Such numbers cannot be negative, so the length of a cell's value is stored
     * plus one, and a key that does not exist is written as 0 instead of -1.
     */
    COMPACT(1),

    /**
     * Like {@link #COMPACT}, but without the bytes of the value that the key had before the change.
     * A reader follows the back-reference to the key's previous change, which wrote that value.
     */
    BACK_REFERENCE(2);

    /**
     * The greatest distance in bytes between a change in the format {@link #BACK_REFERENCE} and the
     * earlier change that has its old value.
     */
    static final long MAX_REFERENCE_DISTANCE = DiskPlan.MAX_REFERENCED_BYTES;

    static final int MAX_BYTES = 256 + 2 * CommandCodec.MAX_ITEM_BYTES;

    private static final ChangeFormat[] BY_CODE = {FIXED, COMPACT, BACK_REFERENCE};
    private static final int LENGTH_BITS = 28;
    private static final int TRAILER_BYTES = 8;
    private static final int MIN_BYTES = 21;

    private static final int ABSENT = -1;
    private static final Value NO_VALUE = Value.of(new byte[0]);

    private final int code;

    ChangeFormat(int code) {
        this.code = code;
    }

    /**
     * Returns the length in bytes that a frame gives for its change, or -1 if the frame is invalid.
     */
    static int length(int frame) {
        int length = frame & (1 << LENGTH_BITS) - 1;
        return frame >>> LENGTH_BITS < BY_CODE.length && length >= MIN_BYTES && length <= MAX_BYTES
                ? length
                : -1;
    }

    int length(RecordedChange change) {
        return Integer.BYTES
                + size(change.revision(), Long.BYTES)
                + size(change.index(), Integer.BYTES)
                + size(change.logIndex(), Long.BYTES)
                + size(change.timeMs(), Long.BYTES)
                + size(distance(change), Long.BYTES)
                + size(change.linkedAfter(), Long.BYTES)
                + size(change.key().length, Short.BYTES)
                + change.key().length
                + length(change.before(), this != BACK_REFERENCE)
                + length(change.after(), true)
                + TRAILER_BYTES;
    }

    private int length(@Nullable Cell cell, boolean withValue) {
        return cell == null
                ? size(ABSENT + bias(), Integer.BYTES)
                : size(cell.value().length() + bias(), Integer.BYTES)
                        + (withValue ? cell.value().length() : 0)
                        + size(cell.createRevision(), Long.BYTES)
                        + size(cell.modRevision(), Long.BYTES)
                        + size(cell.version(), Long.BYTES)
                        + size(cell.lease(), Long.BYTES);
    }

    private static long distance(RecordedChange change) {
        return change.previous() == Cell.NOWHERE ? 0 : change.position() - change.previous();
    }

    private int bias() {
        return this == FIXED ? 0 : 1;
    }

    void encode(RecordedChange change, ByteBuffer out) {
        int start = out.position();
        int frame = code << LENGTH_BITS | change.length();
        out.putInt(frame);
        put(out, change.revision(), Long.BYTES);
        put(out, change.index(), Integer.BYTES);
        put(out, change.logIndex(), Long.BYTES);
        put(out, change.timeMs(), Long.BYTES);
        put(out, distance(change), Long.BYTES);
        put(out, change.linkedAfter(), Long.BYTES);
        put(out, change.key().length, Short.BYTES);
        out.put(change.key());
        encode(change.before(), this != BACK_REFERENCE, out);
        encode(change.after(), true, out);
        out.putInt(checksum(out, start, change.length())).putInt(frame);
    }

    private void encode(@Nullable Cell cell, boolean withValue, ByteBuffer out) {
        put(out, (cell == null ? ABSENT : cell.value().length()) + bias(), Integer.BYTES);
        if (cell == null) {
            return;
        }
        if (withValue) {
            cell.value().writeTo(out);
        }
        put(out, cell.createRevision(), Long.BYTES);
        put(out, cell.modRevision(), Long.BYTES);
        put(out, cell.version(), Long.BYTES);
        put(out, cell.lease(), Long.BYTES);
    }

    /**
     * Decodes the change at the buffer's current offset. Returns null if its checksum is wrong, or
     * if it does not begin with {@code frame}.
     *
     * @param position where the change starts in the history
     * @param frame the change's first or last four bytes, which {@link #length(int)} must accept
     */
    static @Nullable RecordedChange decode(long position, ByteBuffer in, int frame) {
        int start = in.position();
        int length = length(frame);
        if (in.getInt() != frame
                || in.getInt(start + length - TRAILER_BYTES) != checksum(in, start, length)) {
            return null;
        }
        return BY_CODE[frame >>> LENGTH_BITS].decodeFields(position, in, length);
    }

    private RecordedChange decodeFields(long position, ByteBuffer in, int length) {
        long revision = get(in, Long.BYTES);
        int index = (int) get(in, Integer.BYTES);
        long logIndex = get(in, Long.BYTES);
        long timeMs = get(in, Long.BYTES);
        long distance = get(in, Long.BYTES);
        long previous = distance == 0 ? Cell.NOWHERE : position - distance;
        long linkedAfter = get(in, Long.BYTES);
        byte[] key = new byte[(int) get(in, Short.BYTES)];
        in.get(key);
        int oldBytes = valueLength(in);
        int absentBytes = this == BACK_REFERENCE ? oldBytes : 0;
        Cell before = cell(in, oldBytes - absentBytes);
        Cell after = cell(in, valueLength(in));
        return new RecordedChange(
                position,
                this,
                length,
                revision,
                index,
                logIndex,
                timeMs,
                previous,
                linkedAfter,
                key,
                before,
                after,
                absentBytes);
    }

    private int valueLength(ByteBuffer in) {
        return (int) get(in, Integer.BYTES) - bias();
    }

    /**
     * Decodes the rest of a cell after its length field, or returns null for {@link #ABSENT}. No
     * reader needs the cell's hash and position, so they are not stored and get dummy values.
     */
    private @Nullable Cell cell(ByteBuffer in, int valueBytes) {
        return valueBytes == ABSENT
                ? null
                : new Cell(
                        valueBytes == 0 ? NO_VALUE : Value.read(in, valueBytes),
                        get(in, Long.BYTES),
                        get(in, Long.BYTES),
                        get(in, Long.BYTES),
                        get(in, Long.BYTES),
                        0,
                        Cell.NOWHERE);
    }

    /**
     * Returns how many bytes a number takes in this format. {@code width} is its size in the format
     * {@link #FIXED}.
     */
    private int size(long number, int width) {
        return this == FIXED ? width : (Long.SIZE + 6 - Long.numberOfLeadingZeros(number | 1)) / 7;
    }

    private void put(ByteBuffer out, long number, int width) {
        if (this == FIXED) {
            switch (width) {
                case Short.BYTES -> out.putShort((short) number);
                case Integer.BYTES -> out.putInt((int) number);
                default -> out.putLong(number);
            }
            return;
        }
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    private long get(ByteBuffer in, int width) {
        if (this == FIXED) {
            return switch (width) {
                case Short.BYTES -> in.getShort();
                case Integer.BYTES -> in.getInt();
                default -> in.getLong();
            };
        }
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    private static int checksum(ByteBuffer bytes, int start, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), bytes.arrayOffset() + start, length - TRAILER_BYTES);
        return (int) crc.getValue();
    }
}
