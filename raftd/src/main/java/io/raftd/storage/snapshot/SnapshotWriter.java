package io.raftd.storage.snapshot;

import io.raftd.files.Sha256;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * An output stream that writes a serialized state machine (the "state") as a snapshot file. The
 * output depends only on the cluster, the log position and the state. The file records neither the
 * writing node nor the time of writing.
 *
 * <pre>
 *   header | block block ... | trailer
 *
 *   offset  bytes  block field (big-endian)
 *        0      4  number of state bytes, 1 to {@value #BLOCK}; only the last block may be short
 *        4      4  CRC32C of the previous block's (or the header's) CRC, the length and the state
 *        8         state bytes
 *
 *   offset  bytes  trailer field (big-endian)
 *        0      4  0, which distinguishes the trailer from a block
 *        4      8  total number of state bytes
 *       12     32  SHA-256 of all preceding bytes of the file
 * </pre>
 *
 * A reader verifies each block before using its contents. The checksums form a chain, which reveals
 * a block that is out of place or belongs to another snapshot. The trailer reveals a truncated
 * file.
 */
public final class SnapshotWriter extends OutputStream {
    public static final int BLOCK = 64 << 10;
    public static final int BLOCK_HEADER = 8;
    static final int TRAILER = 44;

    private final OutputStream out;
    private final SnapshotPoint point;
    private final Sha256 sha = new Sha256();
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_HEADER + BLOCK);
    private int chain;
    private long stateBytes;
    private long bytes;
    private @Nullable SnapshotChecksums checksums;

    /**
     * Starts a snapshot by writing its header.
     *
     * @param out the destination, which the caller must close
     */
    public SnapshotWriter(OutputStream out, UUID cluster, SnapshotPoint point) throws IOException {
        this.out = out;
        this.point = point;
        byte[] header = new SnapshotHeader(cluster, point).encode();
        chain = SnapshotHeader.crc(header);
        emit(header, header.length);
        block.position(BLOCK_HEADER);
    }

    /** Computes the checksum of the block in {@code b}, which starts with the block header. */
    static int blockCrc(int previousCrc, byte[] b, int stateBytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(4).putInt(0, previousCrc));
        crc.update(b, 0, 4);
        crc.update(b, BLOCK_HEADER, stateBytes);
        return (int) crc.getValue();
    }

    @Override
    public void write(int b) throws IOException {
        makeSpace();
        block.put((byte) b);
    }

    @Override
    public void write(byte[] b, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            makeSpace();
            int n = Math.min(length - done, block.remaining());
            block.put(b, offset + done, n);
            done += n;
        }
    }

    private void makeSpace() throws IOException {
        if (!block.hasRemaining()) {
            emitBlock();
        }
    }

    private void emitBlock() throws IOException {
        int state = block.position() - BLOCK_HEADER;
        block.putInt(0, state);
        chain = blockCrc(chain, block.array(), state);
        block.putInt(4, chain);
        emit(block.array(), block.position());
        stateBytes += state;
        block.position(BLOCK_HEADER);
    }

    private void emit(byte[] b, int length) throws IOException {
        out.write(b, 0, length);
        sha.update(b, 0, length);
        bytes += length;
    }

    /** Does nothing, because blocks are written when they are full. */
    @Override
    public void flush() {}

    /** Writes the last block and the trailer, and returns the snapshot's metadata. */
    public Snapshot end() throws IOException {
        if (block.position() > BLOCK_HEADER) {
            emitBlock();
        }
        byte[] total = ByteBuffer.allocate(TRAILER - Sha256.BYTES)
                .putLong(4, stateBytes)
                .array();
        emit(total, total.length);
        byte[] trailerSha = sha.soFar();
        emit(trailerSha, Sha256.BYTES);
        checksums = new SnapshotChecksums(
                bytes, chain, HexFormat.of().formatHex(trailerSha), sha.hex());
        return new Snapshot(point, bytes, checksums.digest());
    }

    /** Call this after {@link #end}. */
    SnapshotChecksums checksums() {
        return Objects.requireNonNull(checksums);
    }
}
