package io.raftd.storage.snapshot;

import io.raftd.files.Sha256;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.SpaceReservations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A small file with the {@link SnapshotChecksums} of the newest snapshot, which spares a start the
 * hashing of that snapshot.
 *
 * <pre>
 *   offset  bytes  field (big-endian)
 *        0      8  size of the snapshot
 *        8      4  CRC of its last block
 *       12     32  SHA-256 in its trailer
 *       44     32  SHA-256 of the whole snapshot
 *       76      4  CRC32C of the preceding bytes
 * </pre>
 *
 * The note names its snapshot by content, so an outdated note is still true, and fits no other
 * file. It is never fsynced, because a node without a valid note only starts more slowly.
 */
final class DigestNote {
    private static final String FILE = DirectoryLayout.SNAPSHOT_DIGEST;
    private static final int TRAILER_SHA_AT = 12;
    private static final int DIGEST_AT = TRAILER_SHA_AT + Sha256.BYTES;
    private static final int CRC_AT = DIGEST_AT + Sha256.BYTES;
    private static final int BYTES = CRC_AT + Integer.BYTES;
    private static final HexFormat HEX = HexFormat.of();

    private DigestNote() {}

    /** Replaces the note, if the disk allows that. */
    static void write(DataFiles files, SpaceReservations space, SnapshotChecksums sums) {
        ByteBuffer note = ByteBuffer.allocate(BYTES)
                .putLong(sums.bytes())
                .putInt(sums.lastCrc())
                .put(HEX.parseHex(sums.trailerSha()))
                .put(HEX.parseHex(sums.digest()));
        note.putInt(crc(note.array())).flip();
        try (DataFiles own = files.forAnotherThread()) {
            own.create(FILE);
            space.append(own, FILE, 0, note);
        } catch (IOException optional) {
            // The snapshot is durable all the same, and the next start hashes it.
        }
    }

    /**
     * Returns the checksums of a snapshot file, or null unless a valid note describes that file.
     */
    static @Nullable SnapshotChecksums read(DataFiles files, String snapshot) {
        try (DataFiles own = files.forAnotherThread()) {
            ByteBuffer note = ByteBuffer.allocate(BYTES);
            if (own.read(FILE, 0, note) < BYTES || note.getInt(CRC_AT) != crc(note.array())) {
                return null;
            }
            SnapshotChecksums sums = new SnapshotChecksums(
                    note.getLong(0),
                    note.getInt(Long.BYTES),
                    HEX.formatHex(note.array(), TRAILER_SHA_AT, DIGEST_AT),
                    HEX.formatHex(note.array(), DIGEST_AT, CRC_AT));
            if (own.size(snapshot) != sums.bytes()) {
                return null;
            }
            ByteBuffer end = ByteBuffer.allocate(Sha256.BYTES);
            own.read(snapshot, sums.bytes() - Sha256.BYTES, end);
            return HEX.formatHex(end.array()).equals(sums.trailerSha()) ? sums : null;
        } catch (IOException unreadable) {
            // The caller then reads all of the snapshot, and reports what is wrong with it.
            return null;
        }
    }

    private static int crc(byte[] note) {
        CRC32C crc = new CRC32C();
        crc.update(note, 0, CRC_AT);
        return (int) crc.getValue();
    }
}
