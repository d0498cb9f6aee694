package io.raftd.storage;

import static io.raftd.storage.DataDirectory.ROOT;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.SegmentedLog;
import io.raftd.storage.snapshot.FormatGuard;
import io.raftd.text.Advice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Creates, reads and updates the file with a directory's {@link Identity}, which says which node
 * and cluster the directory belongs to. An instance holds the identity of an open directory. Both
 * the log thread and the snapshot thread update it, one at a time. Each thread passes its own
 * {@link FailStopFiles}.
 */
public final class IdentityFile implements FormatGuard {
    private static final String TEMP = Identity.FILE + SegmentedLog.TEMP_SUFFIX;

    private Identity identity;

    /** The file that the last call of {@link #loss} has read. */
    private DataFiles.@Nullable Stat checked;

    public IdentityFile(Identity stored) {
        identity = stored;
    }

    /** Returns whether the directory holds neither an identity nor data that needs one. */
    static boolean isNew(FailStopFiles disk) {
        List<String> names = disk.list(ROOT);
        return !names.contains(Identity.FILE)
                && !names.contains(HardStateFile.NAME)
                && disk.list(DirectoryLayout.LOG).isEmpty()
                && disk.list(DirectoryLayout.SNAPSHOTS).isEmpty();
    }

    /**
     * Returns the durable identity of this node's directory. A new directory gets one.
     *
     * @throws StorageFailure if it is missing or damaged, or is that of another node or of a
     *     removed replica
     */
    static Identity identify(FailStopFiles disk, String node, Supplier<UUID> uuids) {
        List<String> names = disk.list(ROOT);
        DirectoryLayout.checkFinished(names);
        if (!names.contains(Identity.FILE)) {
            if (!isNew(disk)) {
                String reason =
                        "the file is missing, although the directory has a log, a hardstate file or"
                                + " a snapshot";
                throw Defect.damage(Identity.FILE, 0, reason).failure();
            }
            disk.createDirectory(DirectoryLayout.SNAPSHOTS);
            Identity fresh = new Identity(node, uuids.get(), null);
            replace(disk, fresh);
            return fresh;
        }
        Identity identity = read(disk);
        if (!identity.node().equals(node)) {
            throw new Defect(
                            Defect.Kind.FOREIGN,
                            Identity.FILE,
                            0,
                            "the data directory belongs to node " + identity.node() + ", not "
                                    + node)
                    .failure();
        }
        if (identity.removed()) {
            throw removed(identity);
        }
        disk.createDirectory(DirectoryLayout.SNAPSHOTS);
        disk.fsync(Identity.FILE);
        disk.fsyncDirectory(ROOT);
        return identity;
    }

    private static StorageFailure removed(Identity identity) {
        ReplicaId replica = new ReplicaId(identity.node(), identity.disk());
        return new StorageFailure(
                StorageFailure.Kind.REMOVED,
                new Advice(
                        replica + " was removed from cluster " + identity.cluster(), Defect.REJOIN),
                null);
    }

    /** Replaces the identity atomically, so a crash leaves either the old or the new identity. */
    public static void replace(FailStopFiles disk, Identity next) {
        disk.create(TEMP);
        disk.write(TEMP, 0, ByteBuffer.wrap(next.encode()));
        publish(disk);
    }

    private static void publish(FailStopFiles disk) {
        disk.fsync(TEMP);
        disk.rename(TEMP, Identity.FILE);
        disk.fsyncDirectory(ROOT);
    }

    synchronized Identity get() {
        return identity;
    }

    /**
     * Says why the file is no longer this node's, or returns null if it is.
     *
     * @throws StorageFailure if the file is damaged or cannot be read
     */
    synchronized @Nullable String loss(FailStopFiles disk) {
        DataFiles.Stat found = disk.stat(Identity.FILE);
        if (found == null) {
            return Identity.FILE + " was deleted";
        }
        if (!found.equals(checked)) {
            disk.release(Identity.FILE);
            checked = found;
        }
        return read(disk).equals(identity) ? null : Identity.FILE + " was replaced";
    }

    private static Identity read(FailStopFiles disk) {
        try {
            return Identity.decode(disk.readAll(Identity.FILE, Identity.MAX_BYTES));
        } catch (IllegalArgumentException e) {
            throw Defect.damage(Identity.FILE, 0, String.valueOf(e.getMessage()))
                    .failure();
        }
    }

    /** Publishes a new file with the same identity. Returns false if the disk is full. */
    synchronized boolean rewrite(FailStopFiles disk) {
        return disk.tryReplace(Identity.FILE, ByteBuffer.wrap(identity.encode()));
    }

    /** Applies a change to the identity and stores the result durably. */
    synchronized void change(FailStopFiles disk, UnaryOperator<Identity> change) {
        Identity next = change.apply(identity);
        if (!next.equals(identity)) {
            disk.createDisplacing(TEMP, ByteBuffer.wrap(next.encode()));
            publish(disk);
            identity = next;
        }
    }

    /**
     * Raises the directory's format number to at least {@code level}. Call this before writing data
     * that requires this feature level. An older release then refuses to open the directory instead
     * of misreading the data. If the node crashes before writing the data, the number is merely
     * higher than necessary.
     */
    @Override
    public synchronized void admit(FailStopFiles disk, int level) {
        change(disk, old -> old.format() < level ? old.ofFormat(level) : old);
    }
}
