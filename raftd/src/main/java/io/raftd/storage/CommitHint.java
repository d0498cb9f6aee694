package io.raftd.storage;

import io.raftd.raft.Entry;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The file {@code commit}, which names the last entry that this node knew to be committed. It lets
 * a restarted node apply its stored entries without waiting for a leader's commit index.
 *
 * <p>The file is only a hint. It lags and is never fsynced, so after a crash it may be stale, torn
 * or missing. The node trusts it only if the log contains exactly the entry that it names. This is
 * safe because:
 *
 * <ul>
 *   <li>Within a cluster, an index and a term identify one entry and all entries before it (Raft
 *       dissertation, 3.5).
 *   <li>The checksum identifies the cluster, because the checksum chain starts from the cluster id.
 *   <li>A committed entry stays committed.
 * </ul>
 *
 * <p>The named entry was durable on this node before the hint was written. If neither the log nor a
 * snapshot covers that entry, the node has lost data that it had acknowledged.
 *
 * <pre>
 *   offset  bytes  field (big-endian)
 *        0      4  CRC32C of the remaining bytes
 *        4      4  magic, "rdcm"
 *        8      8  index of a committed entry
 *       16      8  its term
 *       24      4  CRC of its record
 * </pre>
 */
final class CommitHint {
    static final String FILE = "commit";
    static final int BYTES = 28;

    /** The hint is rewritten after this many committed entries, or earlier if the node is idle. */
    static final long EVERY = 4096;

    private static final int MAGIC = 0x7264636D;

    private final FailStopFiles disk;
    private boolean exists;

    /** The entry that the file named at startup. */
    private EntryId found = EntryId.NONE;

    private EntryId written = EntryId.NONE;
    private EntryId noted = EntryId.NONE;

    /** The fields that uniquely identify an entry. */
    private record EntryId(long index, long term, int crc) {
        static final EntryId NONE = new EntryId(0, 0, 0);

        static EntryId of(Entry entry) {
            return new EntryId(entry.index(), entry.term(), entry.crc());
        }
    }

    private CommitHint(FailStopFiles disk) {
        this.disk = disk;
        this.exists = disk.list("").contains(FILE);
    }

    /** Reads the stored hint. A missing or invalid file gives an empty hint. */
    static CommitHint open(FailStopFiles disk) {
        CommitHint hint = new CommitHint(disk);
        if (hint.exists) {
            byte[] bytes = disk.readAll(FILE, BYTES);
            ByteBuffer b = ByteBuffer.wrap(bytes);
            if (bytes.length == BYTES && b.getInt(0) == sum(bytes) && b.getInt(4) == MAGIC) {
                hint.found = new EntryId(b.getLong(8), b.getLong(16), b.getInt(24));
            }
        }
        return hint;
    }

    /** Returns whether the file named this entry at startup, which proves it committed. */
    boolean isOf(Entry entry) {
        return entry.index() == found.index && EntryId.of(entry).equals(found);
    }

    /** Returns the index that the file named at startup, or 0 if the hint was empty. */
    long index() {
        return found.index;
    }

    /** Returns the term that the file named at startup, or 0 if the hint was empty. */
    long term() {
        return found.term;
    }

    /** Deletes a hint left from an earlier cluster. Does not fsync the directory. */
    void forget() {
        if (exists) {
            disk.delete(FILE);
            exists = false;
        }
        found = EntryId.NONE;
    }

    /** Records that an entry is committed. Ignores it if a later entry is already recorded. */
    void note(Entry entry) {
        if (entry.index() > noted.index) {
            noted = EntryId.of(entry);
            if (noted.index - written.index >= EVERY) {
                write();
            }
        }
    }

    /**
     * Writes the id of the newest entry passed to {@link #note} to the file. Does nothing if the
     * file is up to date or the disk is full. The noted index only grows, so an equal index means
     * the same entry.
     */
    void write() {
        if (noted.index == written.index) {
            return;
        }
        exists = exists || disk.tryCreate(FILE);
        byte[] bytes = new byte[BYTES];
        ByteBuffer b = ByteBuffer.wrap(bytes);
        b.putInt(4, MAGIC).putLong(8, noted.index).putLong(16, noted.term).putInt(24, noted.crc);
        b.putInt(0, sum(bytes));
        if (exists && disk.tryWrite(FILE, 0, b)) {
            written = noted;
        }
    }

    private static int sum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 4, BYTES - 4);
        return (int) crc.getValue();
    }
}
