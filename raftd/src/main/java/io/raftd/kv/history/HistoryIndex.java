package io.raftd.kv.history;

import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.TreeCursor;
import io.raftd.node.port.HistoryFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Lists a history's chunks and the last change of each key, so that a start need not scan the
 * files.
 *
 * <pre>
 *   index     = version(1) digest(8) from(8) since(8) count(4) chunk... count(8) tombstone...
 *               position(8)... CRC32C(4, little-endian)
 *   chunk     = start(8) end(8) revision(8) index(4) time(8) revision(8) time(8) deletions(4)
 *               heap bytes(4) [reach(4)]
 *   tombstone = length(2) key revision(8) position(8)
 * </pre>
 *
 * The digest is that of the store, and each of its keys has a position, in key order. Only version
 * 2 has the reach. It is written if a chunk borrows from an earlier one.
 *
 * @param from the revision from which the chunks have all changes
 */
record HistoryIndex(long from, List<Chunk> chunks, Tombstones tombstones) {
    private static final int WITHOUT_REACH = 1;
    private static final int WITH_REACH = 2;
    private static final int BUFFER_BYTES = 256 << 10;

    /** The CRC32C of any bytes that end with their own CRC32C. */
    private static final long RESIDUE = 0x48674bc7L;

    void write(long digest, KeyTree keys, OutputStream to) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(to, new CRC32C());
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(checked, BUFFER_BYTES));
        boolean withReach = chunks.stream().anyMatch(chunk -> chunk.needs() < chunk.start);
        out.writeByte(withReach ? WITH_REACH : WITHOUT_REACH);
        out.writeLong(digest);
        out.writeLong(from);
        out.writeLong(tombstones.since());
        out.writeInt(chunks.size());
        for (Chunk chunk : chunks) {
            chunk.describeTo(out, withReach);
        }
        out.writeLong(tombstones.tree().size());
        for (TreeCursor at = tombstones.tree().cursor(); at.isValid(); at.next()) {
            out.writeShort(at.keyLength());
            out.write(at.key());
            out.writeLong(at.cell().createRevision());
            out.writeLong(at.cell().position());
        }
        for (TreeCursor at = keys.cursor(); at.isValid(); at.next()) {
            out.writeLong(at.cell().position());
        }
        out.flush();
        out.writeInt(Integer.reverseBytes((int) checked.getChecksum().getValue()));
        out.flush();
    }

    /**
     * Reads the index of a snapshot, and links the keys to their last changes. Returns null, and
     * changes nothing, unless there is a whole index for a store with this digest, whose tombstones
     * fit.
     *
     * @param spareBytes the heap for the tombstones, of which only a scan can keep the newest
     */
    static @Nullable HistoryIndex read(
            HistoryFiles files, long snapshot, long digest, KeyTree keys, long spareBytes)
            throws IOException {
        if (!isWhole(files, snapshot)) {
            return null;
        }
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(files.readIndex(snapshot), BUFFER_BYTES))) {
            int version = in.readByte();
            if (version < WITHOUT_REACH || version > WITH_REACH || in.readLong() != digest) {
                return null;
            }
            long from = in.readLong();
            Tombstones tombstones = new Tombstones();
            tombstones.forgetThrough(in.readLong(), 0);
            List<Chunk> chunks = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                chunks.add(Chunk.describedBy(in, version == WITH_REACH));
            }

            for (long left = in.readLong(); left > 0; left--) {
                tombstones.add(in.readNBytes(in.readShort()), in.readLong(), in.readLong());
                if (tombstones.bytes() > spareBytes) {
                    return null;
                }
            }
            for (TreeCursor at = keys.cursor(); at.isValid(); at.next()) {
                at.cell().link(in.readLong());
            }
            return new HistoryIndex(from, chunks, tombstones);
        }
    }

    private static boolean isWhole(HistoryFiles files, long snapshot) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = files.readIndex(snapshot)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                crc.update(buffer, 0, count);
            }
        }
        return crc.getValue() == RESIDUE;
    }
}
