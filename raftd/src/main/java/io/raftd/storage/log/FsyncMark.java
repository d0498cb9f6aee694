package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A mark that is stored between the records of a log segment and proves that the earlier records
 * are durable. A mark is written only after all earlier bytes have been fsynced. If a mark follows
 * an invalid record, that record was therefore corrupted later. It cannot be a torn write (a write
 * that a crash interrupted). Marks are local to a node and are not part of the records' checksum
 * chain.
 *
 * <pre>
 *   offset  bytes  field (big-endian)
 *        0      4  magic, "MARK"; exceeds {@link Entry#MAX_BYTES}, so it is never a record length
 *        4      4  CRC32C of the mark's file offset (8 bytes) and the remaining fields
 *        8      8  the segment's secret nonce, so that client data cannot imitate a mark
 *       16      8  highest index fsynced before the mark was written
 *       24      4  CRC of that index's record
 * </pre>
 *
 * @param fsynced the highest index fsynced before the mark was written
 * @param chain the CRC of the record at that index
 */
public record FsyncMark(long nonce, long fsynced, int chain) {
    public static final int BYTES = 28;
    public static final int MAGIC = 0x4D41524B;

    public byte[] encode(long position) {
        ByteBuffer b = ByteBuffer.allocate(BYTES);
        b.putInt(0, MAGIC).putLong(8, nonce).putLong(16, fsynced).putInt(24, chain);
        return b.putInt(4, crc(b.array(), 0, position)).array();
    }

    /**
     * Decodes the mark at {@code offset} in {@code b}. Returns null if no valid mark is there.
     *
     * @param position the file offset that the bytes were read from
     */
    public static @Nullable FsyncMark decode(byte[] b, int offset, long position) {
        ByteBuffer in = ByteBuffer.wrap(b, offset, BYTES).slice();
        if (in.getInt(0) != MAGIC || in.getInt(4) != crc(b, offset, position)) {
            return null;
        }
        return new FsyncMark(in.getLong(8), in.getLong(16), in.getInt(24));
    }

    private static int crc(byte[] b, int offset, long position) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(8).putLong(0, position));
        crc.update(b, offset + 8, BYTES - 8);
        return (int) crc.getValue();
    }
}
