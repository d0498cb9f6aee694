package io.raftd.storage.snapshot;

import io.raftd.files.SectorPadding;
import io.raftd.files.Sha256;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot file and verifies every byte. The serialized state machine (the "state") is read
 * one block at a time. {@link SnapshotHeader} and {@link SnapshotWriter} describe the format.
 *
 * <p>Methods throw {@link DamagedSnapshotException} as soon as they find damage. Any other
 * IOException means that the input cannot be read.
 */
public final class SnapshotReader {
    private final HashedInput in;
    private final boolean hashes;
    private final SnapshotHeader header;
    private final byte[] block = new byte[SnapshotWriter.BLOCK_HEADER + SnapshotWriter.BLOCK];
    private final State state = new State();
    private int chain;

    /** The unread bytes of the current block lie between {@code at} and {@code limit}. */
    private int at;

    private int limit;
    private long stateBytes;

    /** Null until the end of the file has been verified. */
    private @Nullable SnapshotChecksums checksums;

    /**
     * The exception that the state stream threw, or null. It is kept because a parser may catch it
     * and throw a different exception, which would hide the real cause.
     */
    private @Nullable IOException failure;

    /** The number of bytes read from the file. */
    private long position;

    /** The file offset at which the current block or the trailer starts. */
    private long offset;

    /** Parses a state. Throws an IOException with the reason if the state is invalid. */
    public interface Parser<T> {
        T parse(InputStream state) throws IOException;
    }

    /** Reads the header of a snapshot. The caller must close {@code in}. */
    public SnapshotReader(InputStream in) throws IOException {
        this(in, true);
    }

    /**
     * Unless it {@code hashes}, the reader checks only the chain of CRCs, and gives an empty
     * digest. The caller must then compare the {@link #checksums} with those of a pass that hashes.
     */
    public SnapshotReader(InputStream in, boolean hashes) throws IOException {
        this.in = new HashedInput(in, hashes);
        this.hashes = hashes;
        this.header = readHeader();
    }

    private final class State extends InputStream {
        @Override
        public int read() throws IOException {
            return hasMore() ? block[at++] & 0xff : -1;
        }

        @Override
        public int read(byte[] b, int from, int length) throws IOException {
            Objects.checkFromIndexSize(from, length, b.length);
            if (length == 0) {
                return 0;
            }
            if (!hasMore()) {
                return -1;
            }
            int n = Math.min(length, limit - at);
            System.arraycopy(block, at, b, from, n);
            at += n;
            return n;
        }
    }

    public SnapshotHeader header() {
        return header;
    }

    /** Returns a stream of the state bytes that have not been read yet. */
    public InputStream state() {
        return state;
    }

    /**
     * Loads the state into a new state machine.
     *
     * @param reader any state machine of the type that wrote the snapshot
     */
    public StateMachine load(StateMachine reader) throws IOException {
        StateMachine loaded = parse(reader::read);
        loaded.loadedAt(header.point().configuration().featureLevel());
        return loaded;
    }

    /** Parses the state. A state that the parser rejects is reported as damage. */
    public <T> T parse(Parser<T> parser) throws IOException {
        T parsed = parsePart(parser);
        if (hasMore()) {
            throw new DamagedSnapshotException(offset, "unexpected bytes after the state");
        }
        return parsed;
    }

    /** Works like {@link #parse}, but the parser may stop before the end of the state. */
    public <T> T parsePart(Parser<T> parser) throws IOException {
        try {
            return parser.parse(state);
        } catch (IOException e) {
            throw failure == null ? unreadable(e) : failure;
        }
    }

    private IOException unreadable(IOException e) {
        DamagedSnapshotException damage =
                new DamagedSnapshotException(offset, "the state cannot be read: " + e.getMessage());
        damage.initCause(e);
        return damage;
    }

    /**
     * Returns the number of state bytes verified so far. After {@link #end}, this is the size of
     * the whole state.
     */
    public long stateBytes() {
        return stateBytes;
    }

    /** Verifies the rest of the file and returns the snapshot's metadata. */
    public Snapshot end() throws IOException {
        while (hasMore()) {
            at = limit;
        }
        return new Snapshot(header.point(), position, checksums().digest());
    }

    /** Call this after {@link #end}. */
    public SnapshotChecksums checksums() {
        return Objects.requireNonNull(checksums);
    }

    private SnapshotHeader readHeader() throws IOException {
        byte[] fixed = new byte[SnapshotHeader.FIXED];
        int n = fill(fixed, 0, fixed.length);
        if (!SnapshotHeader.matchesMagic(fixed, n)) {
            throw new DamagedSnapshotException(0, "not a snapshot");
        }
        if (n < fixed.length) {
            throw cutOff("header of at least " + fixed.length + " bytes", n);
        }
        String defect = SnapshotHeader.defect(fixed);
        if (defect != null) {
            throw new DamagedSnapshotException(0, defect);
        }
        int length = ByteBuffer.wrap(fixed).getInt(SnapshotHeader.LENGTH_AT);
        byte[] bytes = Arrays.copyOf(fixed, length);
        n += fill(bytes, n, length - n);
        if (n < length) {
            throw cutOff("header of " + length + " bytes", n);
        }
        chain = SnapshotHeader.crc(bytes);
        try {
            return SnapshotHeader.decode(bytes);
        } catch (IllegalArgumentException e) {
            throw new DamagedSnapshotException(0, String.valueOf(e.getMessage()));
        }
    }

    private boolean hasMore() throws IOException {
        try {
            while (at == limit && checksums == null) {
                nextBlock();
            }
            return at < limit;
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    private void nextBlock() throws IOException {
        offset = position;
        int n = fill(block, 0, Integer.BYTES);
        if (n < Integer.BYTES) {
            throw cutOff("block of at least " + SnapshotWriter.BLOCK_HEADER + " bytes", n);
        }
        int length = ByteBuffer.wrap(block).getInt(0);
        if (length == 0) {
            readTrailer();
            return;
        }
        if (length < 0 || length > SnapshotWriter.BLOCK) {
            throw damage("block length " + length + " is outside the valid range 1 to "
                    + SnapshotWriter.BLOCK);
        }
        int bytes = SnapshotWriter.BLOCK_HEADER + length;
        n += fill(block, n, bytes - n);
        if (n < bytes) {
            throw cutOff("block of " + bytes + " bytes", n);
        }
        int stored = ByteBuffer.wrap(block).getInt(4);
        int actual = SnapshotWriter.blockCrc(chain, block, length);
        if (stored != actual) {
            throw damage(String.format(
                    Locale.ROOT,
                    "wrong block checksum: stored %08x, computed %08x",
                    stored,
                    actual));
        }
        chain = stored;
        stateBytes += length;
        at = SnapshotWriter.BLOCK_HEADER;
        limit = bytes;
    }

    private void readTrailer() throws IOException {
        byte[] trailer = new byte[SnapshotWriter.TRAILER];
        int sum = trailer.length - Sha256.BYTES;
        int n = Integer.BYTES + fill(trailer, Integer.BYTES, sum - Integer.BYTES);
        Sha256 sha = in.endHash();
        n += n < sum ? 0 : fill(trailer, sum, Sha256.BYTES);
        if (n < trailer.length) {
            throw cutOff("trailer of " + trailer.length + " bytes", n);
        }
        long total = ByteBuffer.wrap(trailer).getLong(4);
        if (total != stateBytes) {
            throw damage("the trailer counts " + total + " bytes of state, but the blocks have "
                    + stateBytes);
        }
        String stored = HexFormat.of().formatHex(trailer, sum, trailer.length);
        if (hashes && !stored.equals(sha.hex())) {
            throw damage("the trailer's SHA-256 does not match the content");
        }
        sha.update(trailer, sum, Sha256.BYTES);
        skipPadding(sha);
        checksums = new SnapshotChecksums(position, chain, stored, hashes ? sha.hex() : "");
    }

    /**
     * Reads the optional {@link SectorPadding}, a suffix that etcd's clients require in a
     * downloaded snapshot. Nothing else may follow the trailer.
     */
    private void skipPadding(Sha256 sha) throws IOException {
        byte[] rest = new byte[SectorPadding.MAX_BYTES + 1];
        rest = Arrays.copyOf(rest, in.read(rest, 0, rest.length));
        if (hashes
                && rest.length > 0
                && !Arrays.equals(rest, SectorPadding.append(sha, position))) {
            offset = position;
            throw damage("unexpected bytes after the end of the snapshot");
        }
        position += rest.length;
    }

    private int fill(byte[] b, int from, int length) throws IOException {
        int n = in.read(b, from, length);
        position += n;
        return n;
    }

    private DamagedSnapshotException cutOff(String what, int after) {
        return damage("the file is truncated after byte " + after + " of a " + what);
    }

    private DamagedSnapshotException damage(String reason) {
        return new DamagedSnapshotException(offset, reason);
    }
}
