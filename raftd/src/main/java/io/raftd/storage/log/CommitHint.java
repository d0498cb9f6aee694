package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;

import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.util.zip.CRC32C;

/**
 * Reads and writes the file {@code commit}, which identifies the last entry that this node knew to
 * be committed. The file lets a restarted node apply its stored entries without waiting for a
 * leader's commit index.
 *
 * <p>The file is only a hint. It lags behind the commit index and is never fsynced, so after a
 * crash it may be stale, torn or missing. The node trusts the hint only if the log has an entry
 * with the same index, term and checksum. Such a match is enough because:
 *
 * <ul>
 *   <li>Within a cluster, an index and a term identify one entry and all entries before it (Raft
 *       dissertation, 3.5).
 *   <li>An entry's checksum identifies the cluster. Each checksum depends on the previous entry's
 *       checksum, and this chain starts from the cluster id.
 *   <li>A committed entry stays committed.
 * </ul>
 *
 * <p>A hint is written only after its entry is durable on this node. So if neither the log nor a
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
public final class CommitHint {
    public static final String FILE = DirectoryLayout.COMMIT;
    public static final int BYTES = 28;

    /**
     * The hint is rewritten each time this many more entries are committed. An idle node rewrites
     * it sooner.
     */
    public static final long EVERY = 4096;

    private static final int MAGIC = 0x7264636D;

    private final FailStopFiles disk;
    private boolean exists;

    /** The entry that the hint pointed to at startup. */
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

    /** Reads the stored hint. A missing, unreadable or invalid file gives an empty hint. */
    public static CommitHint open(FailStopFiles disk) {
        CommitHint hint = new CommitHint(disk);
        if (hint.exists) {
            byte[] bytes = read(disk);
            ByteBuffer b = ByteBuffer.wrap(bytes);
            if (bytes.length == BYTES && b.getInt(0) == sum(bytes) && b.getInt(4) == MAGIC) {
                hint.found = new EntryId(b.getLong(8), b.getLong(16), b.getInt(24));
            }
        }
        return hint;
    }

    private static byte[] read(FailStopFiles disk) {
        try {
            return disk.readAll(FILE, BYTES);
        } catch (StorageFailure unreadable) {
            if (unreadable.getCause() instanceof AccessDeniedException) {
                throw unreadable;
            }
            return new byte[0];
        }
    }

    /** Returns whether the hint pointed to this entry at startup. If so, the entry is committed. */
    public boolean isOf(Entry entry) {
        return entry.index() == found.index && EntryId.of(entry).equals(found);
    }

    /** Returns the index that was read from the file at startup, or 0 if the hint was empty. */
    public long index() {
        return found.index;
    }

    /** Returns the term that was read from the file at startup, or 0 if the hint was empty. */
    public long term() {
        return found.term;
    }

    /** Deletes a hint that is left over from an earlier cluster. Does not fsync the directory. */
    public void forget() {
        if (exists) {
            disk.delete(FILE);
            exists = false;
        }
        found = EntryId.NONE;
    }

    /** Has the next {@link #write} create the file again, if it was deleted. */
    public void check() {
        if (exists && disk.stat(FILE) == null) {
            exists = false;
            written = EntryId.NONE;
        }
    }

    /** Notes that an entry is committed. Does nothing if a later entry was already noted. */
    public void note(Entry entry) {
        if (entry.index() > noted.index) {
            noted = EntryId.of(entry);
            if (noted.index - written.index >= EVERY) {
                write();
            }
        }
    }

    /**
     * Updates the file to point to the newest entry that {@link #note} has received. Does nothing
     * if the disk is full or the file is up to date. Comparing indexes is enough to recognize an
     * up-to-date file, because {@link #note} accepts only higher indexes.
     */
    public void write() {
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
