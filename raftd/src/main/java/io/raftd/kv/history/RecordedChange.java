package io.raftd.kv.history;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.Value;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One change of the history. In the files, it can be read from either end:
 *
 * <pre>
 *   change = length(4) revision(8) index(4) log index(8) time(8) distance(8) linked after(8)
 *            length(2) key cell cell CRC32C(4) length(4)
 *   cell   = -1(4) | length(4) value create revision(8) mod revision(8) version(8) lease(8)
 * </pre>
 *
 * @param position where the change starts in this node's files
 * @param index how many changes of the same revision come before this one
 * @param logIndex the entry that made the change, or 0 if it came from a snapshot that does not say
 * @param timeMs the cluster time of the change
 * @param previous the position of the key's previous change, or {@link Cell#NOWHERE}. It is stored
 *     as a distance, so that the bytes are valid at any position.
 * @param linkedAfter see {@link Tombstones#since}
 */
public record RecordedChange(
        long position,
        long revision,
        int index,
        long logIndex,
        long timeMs,
        long previous,
        long linkedAfter,
        byte[] key,
        @Nullable Cell before,
        @Nullable Cell after) {
    static final int MIN_BYTES = 66;
    private static final int CELL_BYTES = 32;
    static final int MAX_BYTES = MIN_BYTES + 2 * (CELL_BYTES + CommandCodec.MAX_ITEM_BYTES);

    private static final int TRAILER_BYTES = 8;
    private static final int ABSENT = -1;

    /** What the objects of a change take in the heap, beyond its stored length. */
    private static final int OBJECT_BYTES = 160;

    int length() {
        return MIN_BYTES + key.length + length(before) + length(after);
    }

    private static int length(@Nullable Cell cell) {
        return cell == null ? 0 : CELL_BYTES + cell.value().length();
    }

    long end() {
        return position + length();
    }

    int heapBytes() {
        return OBJECT_BYTES + length();
    }

    /** Returns whether the given change is the next one in a history without gaps. */
    boolean precedes(RecordedChange next) {
        return next.index == 0
                ? revision + 1 == next.revision
                : revision == next.revision && index + 1 == next.index;
    }

    void encode(ByteBuffer out) {
        int start = out.position();
        out.putInt(length()).putLong(revision).putInt(index).putLong(logIndex).putLong(timeMs);
        out.putLong(previous == Cell.NOWHERE ? 0 : position - previous).putLong(linkedAfter);
        out.putShort((short) key.length).put(key);
        encode(before, out);
        encode(after, out);
        out.putInt(checksum(out, start, length())).putInt(length());
    }

    private static void encode(@Nullable Cell cell, ByteBuffer out) {
        out.putInt(cell == null ? ABSENT : cell.value().length());
        if (cell != null) {
            cell.value().writeTo(out);
            out.putLong(cell.createRevision()).putLong(cell.modRevision());
            out.putLong(cell.version()).putLong(cell.lease());
        }
    }

    /** Decodes the next {@code length} bytes, or returns null if their checksum is wrong. */
    static @Nullable RecordedChange decode(long position, ByteBuffer in, int length) {
        int start = in.position();
        if (in.getInt() != length
                || in.getInt(start + length - TRAILER_BYTES) != checksum(in, start, length)) {
            return null;
        }
        long revision = in.getLong();
        int index = in.getInt();
        long logIndex = in.getLong();
        long timeMs = in.getLong();
        long distance = in.getLong();
        long previous = distance == 0 ? Cell.NOWHERE : position - distance;
        long linkedAfter = in.getLong();
        byte[] key = bytes(in, in.getShort());
        return new RecordedChange(
                position,
                revision,
                index,
                logIndex,
                timeMs,
                previous,
                linkedAfter,
                key,
                cell(in),
                cell(in));
    }

    /** Decodes a cell. It has no hash, which only the keys and the {@link Ledger} need. */
    private static @Nullable Cell cell(ByteBuffer in) {
        int length = in.getInt();
        return length == ABSENT
                ? null
                : new Cell(
                        Value.read(in, length),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        0,
                        Cell.NOWHERE);
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static int checksum(ByteBuffer bytes, int start, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), bytes.arrayOffset() + start, length - TRAILER_BYTES);
        return (int) crc.getValue();
    }
}
