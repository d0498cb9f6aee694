package io.raftd.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.KnownFile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code hardstate}, which stores the node's term and vote in two copies.
 *
 * <p>An update writes and fsyncs one copy before it touches the other copy, so a crash always
 * leaves one copy intact. Both copies are durable before the node acts on a change. So if one copy
 * is corrupted later, the other still holds the latest vote.
 *
 * <pre>
 *   offset  bytes  field (big-endian); each copy takes {@value #COPY} bytes
 *        0      4  CRC32C of the cluster id, the disk id, the node id and the rest of the copy
 *        4      4  magic, "rdhs"
 *        8      8  sequence number, incremented on every write
 *       16      8  term
 *       24     16  disk id of the replica voted for
 *       40      1  length of that replica's node id, or 0 if there is no vote
 *       41         that replica's node id, ASCII
 * </pre>
 */
public final class HardStateFile {
    public static final String NAME = "hardstate";
    static final int COPY = 4096;

    static final String NO_VALID_COPY = "both copies of the term and vote are damaged";

    private static final int MAGIC = 0x72646873;

    private final FailStopFiles disk;
    private final Identity identity;
    private Copy current;
    private KnownFile known;

    /** The copy that a full disk may have torn, or null. The other one must stay as it is. */
    private @Nullable Integer torn;

    private HardStateFile(FailStopFiles disk, Identity identity, Copy current) {
        this.disk = disk;
        this.identity = identity;
        this.current = current;
        known = KnownFile.of(NAME, disk.stat(NAME));
    }

    private record Copy(long sequence, HardState state) {}

    /** Creates the file for a new cluster member. The caller must fsync the directory. */
    public static HardStateFile create(FailStopFiles disk, Identity identity) {
        disk.create(NAME);
        HardStateFile file = new HardStateFile(disk, identity, new Copy(0, HardState.NONE));
        file.write(HardState.NONE);
        return file;
    }

    /**
     * Opens the file and takes the state from the newest valid copy. Adds a message to
     * {@code notes} if one copy was invalid. Throws StorageFailure if both copies were invalid.
     *
     * <p>This method also rewrites and fsyncs both copies, because after a process crash they may
     * exist only in the page cache. The newest valid copy is rewritten last, so that it stays
     * intact until the other copy is durable.
     */
    static HardStateFile open(FailStopFiles disk, Identity identity, List<String> notes) {
        byte[] bytes = disk.readAll(NAME, 2 * COPY);
        @Nullable Copy first = decode(identity, bytes, 0);
        @Nullable Copy second = decode(identity, bytes, 1);
        @Nullable Copy best = newer(first, second);
        if (best == null) {
            throw Defect.damage(NAME, 0, NO_VALID_COPY).failure();
        }
        int other = best.equals(first) ? 1 : 0;
        if (first == null || second == null) {
            notes.add(NAME + ": offset " + other * COPY
                    + ": one of the two copies of the term and vote was damaged, and has been"
                    + " repaired from the other");
        }
        // A dead process may have left one copy unsynced, and a power loss must not tear both.
        disk.fsync(NAME);
        HardStateFile file = new HardStateFile(disk, identity, best);
        file.put(other, best);
        file.put(1 - other, best);
        return file;
    }

    /** Returns the state in the newer valid copy, or null if neither copy is valid. */
    static @Nullable HardState decode(Identity identity, byte[] bytes) {
        @Nullable Copy best = newer(decode(identity, bytes, 0), decode(identity, bytes, 1));
        return best == null ? null : best.state;
    }

    /**
     * Returns whether both copies have a term, which a bootstrap never writes. The checksums are
     * not tested, because they need the cluster's id.
     */
    static boolean hasTerm(FailStopFiles disk) {
        ByteBuffer bytes = ByteBuffer.wrap(disk.readAll(NAME, 2 * COPY));
        return bytes.limit() == 2 * COPY
                && IntStream.of(0, COPY)
                        .allMatch(
                                at -> bytes.getInt(at + 4) == MAGIC && bytes.getLong(at + 16) > 0);
    }

    private static @Nullable Copy newer(@Nullable Copy first, @Nullable Copy second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        return first.sequence >= second.sequence ? first : second;
    }

    HardState state() {
        return current.state;
    }

    /**
     * Stores the state durably. The term must not decrease, and a vote must not change within its
     * term.
     */
    public void write(HardState next) {
        HardState last = current.state;
        if (next.term() < last.term()) {
            throw new IllegalStateException(
                    "cannot lower the stored term from " + last.term() + " to " + next.term());
        }
        if (next.term() == last.term() && last.vote() != null && !last.vote().equals(next.vote())) {
            throw new IllegalStateException("cannot change the vote in term " + next.term()
                    + " from " + last.vote() + " to " + next.vote());
        }
        current = new Copy(current.sequence + 1, next);
        putBoth();
    }

    private void putBoth() {
        int first = torn == null ? 0 : torn;
        put(first, current);
        put(1 - first, current);
    }

    /** Writes and fsyncs a copy again, with the same bytes, unless the disk is full. */
    void rewrite() {
        try {
            if (torn == null) {
                put(0, current);
            } else {
                putBoth();
            }
        } catch (StorageFailure failure) {
            if (!failure.isFull()) {
                throw failure;
            }
        }
    }

    /** Says what has happened to the file, or returns null if it is intact. */
    @Nullable
    String loss() {
        String loss = known.loss(disk, 2 * COPY);
        try {
            return loss != null
                            || torn != null
                            || bothCopies().equals(ByteBuffer.wrap(disk.readAll(NAME, 2 * COPY)))
                    ? loss
                    : known.changed();
        } catch (StorageFailure unreadable) {
            return unreadable.advice().problem();
        }
    }

    /** Publishes a new file with the same state. Returns false if the disk is full. */
    boolean replace() {
        if (!disk.tryReplace(NAME, bothCopies())) {
            return false;
        }
        known = KnownFile.of(NAME, disk.stat(NAME));
        torn = null;
        return true;
    }

    private ByteBuffer bothCopies() {
        byte[] copy = encode(identity, current);
        return ByteBuffer.allocate(2 * COPY).put(copy).put(copy).flip();
    }

    private void put(int which, Copy copy) {
        if (!disk.tryWrite(NAME, (long) which * COPY, ByteBuffer.wrap(encode(identity, copy)))) {
            torn = which;
            throw FailStopFiles.noSpace(NAME);
        }
        torn = null;
        disk.fsync(NAME);
    }

    private static byte[] encode(Identity identity, Copy copy) {
        ByteBuffer b = ByteBuffer.allocate(COPY);
        b.putInt(4, MAGIC).putLong(8, copy.sequence).putLong(16, copy.state.term());
        @Nullable ReplicaId vote = copy.state.vote();
        if (vote != null) {
            byte[] node = vote.node().getBytes(US_ASCII);
            b.putLong(24, vote.disk().getMostSignificantBits());
            b.putLong(32, vote.disk().getLeastSignificantBits());
            b.put(40, (byte) node.length).put(41, node);
        }
        return b.putInt(0, crc(identity, b.array(), 0)).array();
    }

    private static @Nullable Copy decode(Identity identity, byte[] bytes, int which) {
        int at = which * COPY;
        if (bytes.length < at + COPY) {
            return null;
        }
        ByteBuffer b = ByteBuffer.wrap(bytes);
        if (b.getInt(at) != crc(identity, bytes, at) || b.getInt(at + 4) != MAGIC) {
            return null;
        }
        int length = b.get(at + 40) & 0xff;
        @Nullable
        ReplicaId vote = length == 0
                ? null
                : new ReplicaId(
                        new String(bytes, at + 41, length, US_ASCII),
                        new UUID(b.getLong(at + 24), b.getLong(at + 32)));
        return new Copy(b.getLong(at + 8), new HardState(b.getLong(at + 16), vote));
    }

    private static int crc(Identity identity, byte[] bytes, int at) {
        UUID cluster = Objects.requireNonNull(identity.cluster());
        ByteBuffer owner = ByteBuffer.allocate(32)
                .putLong(cluster.getMostSignificantBits())
                .putLong(cluster.getLeastSignificantBits())
                .putLong(identity.disk().getMostSignificantBits())
                .putLong(identity.disk().getLeastSignificantBits());
        CRC32C crc = new CRC32C();
        crc.update(owner.array());
        crc.update(identity.node().getBytes(US_ASCII));
        crc.update(bytes, at + 4, COPY - 4);
        return (int) crc.getValue();
    }
}
