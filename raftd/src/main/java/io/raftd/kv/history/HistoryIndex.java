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
 * A summary of a long history, which a node stores with a snapshot so that its next start need not
 * scan the files. It lists the chunks, and the position of each key's last change. The numbers in
 * parentheses are sizes in bytes:
 *
 * <pre>
 *   index     = version(1) digest(8) from(8) since(8) count(4) chunk... count(8) tombstone...
 *               position(8)... CRC32C(4, little-endian)
 *   chunk     = start(8) end(8) revision(8) index(4) time(8) revision(8) time(8) deletions(4)
 *               heap bytes(4) [distance(4)]
 *   tombstone = length(2) key revision(8) position(8)
 * </pre>
 *
 * <p>The digest is the hash of the store's state in the snapshot that the index belongs to. The
 * node may have forgotten the tombstones of the keys that were deleted up to revision
 * {@code since}. The list of positions before the checksum has one element for each key that exists
 * in the snapshot, in key order.
 *
 * <p>A chunk has the revision and time of its first and of its last change. Its {@code index} says
 * how many changes of its first revision lie in earlier chunks. Its <i>distance</i> is the number
 * of bytes from its start back to the oldest change that it refers to. Only version 2 of the format
 * has that field, and version 2 is written only if some chunk has a distance above 0.
 *
 * @param from the oldest revision such that the chunks have all of its changes and all later
 *     changes
 */
record HistoryIndex(long from, List<Chunk> chunks, Tombstones tombstones) {
    private static final int WITHOUT_DISTANCES = 1;
    private static final int WITH_DISTANCES = 2;
    private static final int BUFFER_BYTES = 256 << 10;

    /**
     * The CRC32C of any bytes that end with their own CRC32C is this constant. So the index can be
     * verified without knowing where its content ends.
     */
    private static final long RESIDUE = 0x48674bc7L;

    void write(long digest, KeyTree keys, OutputStream to) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(to, new CRC32C());
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(checked, BUFFER_BYTES));
        boolean withDistance = chunks.stream().anyMatch(chunk -> chunk.needs() < chunk.start);
        out.writeByte(withDistance ? WITH_DISTANCES : WITHOUT_DISTANCES);
        out.writeLong(digest);
        out.writeLong(from);
        out.writeLong(tombstones.since());
        out.writeInt(chunks.size());
        for (Chunk chunk : chunks) {
            chunk.describeTo(out, withDistance);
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
     * Reads the index of the snapshot at log index {@code snapshot}, and links its {@code keys} to
     * their last changes. Returns null and leaves the keys unchanged if the index is missing or
     * damaged, has another digest, or has too many tombstones.
     *
     * @param spareBytes the heap for the tombstones. Only a scan can keep just the newest ones.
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
            if (version < WITHOUT_DISTANCES
                    || version > WITH_DISTANCES
                    || in.readLong() != digest) {
                return null;
            }
            long from = in.readLong();
            Tombstones tombstones = new Tombstones();
            tombstones.forgetThrough(in.readLong(), 0);
            List<Chunk> chunks = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                chunks.add(Chunk.describedBy(in, version == WITH_DISTANCES));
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
