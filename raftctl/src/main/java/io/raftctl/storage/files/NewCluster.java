package io.raftctl.storage.files;

import io.raftctl.storage.DirectoryException;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.RestoredCluster;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.text.Phrases;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A new single-voter cluster whose data directory is created from a snapshot file.
 *
 * @param id the cluster id
 * @param disk the voter's disk id
 */
public record NewCluster(String id, String disk) {
    private static final int MAX_PID_DIGITS = 10;

    /**
     * Checks that a directory is absent or empty.
     *
     * @throws DirectoryException if the directory has contents or cannot be read
     */
    public static void checkEmpty(Path directory) {
        if (Files.exists(directory)) {
            StoppedDirectory.translated(directory, () -> {
                try (DiskFiles files = DiskFiles.openToRead(directory)) {
                    checkEmpty(directory, files);
                    return directory;
                }
            });
        }
    }

    private static void checkEmpty(Path directory, DiskFiles files) throws IOException {
        List<String> found = new ArrayList<>(DirectoryLayout.contents(files));
        if (hasForeignLock(directory)) {
            found.add(DiskFiles.LOCK);
        }
        if (!found.isEmpty()) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    directory + " is not empty: it contains " + Phrases.and(found),
                    "set --data-dir to a new or empty directory");
        }
    }

    /** A node's lock file holds at most a process id, and locking the directory overwrites it. */
    private static boolean hasForeignLock(Path directory) throws IOException {
        Path lock = directory.resolve(DiskFiles.LOCK);
        return Files.isRegularFile(lock)
                && (Files.size(lock) > MAX_PID_DIGITS
                        || !Files.readString(lock, StandardCharsets.ISO_8859_1).matches("\\d*"));
    }

    /**
     * Creates the cluster durably in an absent or empty directory. The state is streamed from the
     * snapshot file and is never held in memory as a whole. On failure, the files written so far
     * are removed.
     *
     * @param bump the amount to add to the snapshot's revision to get the cluster's starting
     *     revision
     * @throws DamageException if the snapshot file has changed since it was verified
     * @throws DirectoryException if the directory is not empty or cannot be written
     */
    public static NewCluster create(
            NewClusterSource source, long bump, Path directory, String node, String address) {
        boolean made = !Files.exists(directory);
        return StoppedDirectory.translated(directory, () -> {
            try (DiskFiles files = DiskFiles.open(directory, nanos -> {})) {
                checkEmpty(directory, files);
                try {
                    // The settings of an earlier node may have another id or address.
                    Files.deleteIfExists(directory.resolve(DirectoryLayout.LAST_START));
                    NewCluster created = write(source, bump, files, node, address);
                    Directories.giveToOwner(directory);
                    return created;
                } catch (IOException | RuntimeException e) {
                    RestoredCluster.erase(files);
                    if (made) {
                        Directories.remove(directory);
                    }
                    throw e;
                }
            }
        });
    }

    private static NewCluster write(
            NewClusterSource source, long bump, DiskFiles into, String node, String address)
            throws IOException {
        SnapshotHeader header = source.header();
        ReplicaId self = new ReplicaId(node, UUID.randomUUID());
        UUID cluster = UUID.randomUUID();
        new RestoredCluster(self, address, cluster, header.cluster(), header.point())
                .write(into, out -> source.writeState(bump, out), UUID::randomUUID);
        return new NewCluster(cluster.toString(), self.disk().toString());
    }
}
