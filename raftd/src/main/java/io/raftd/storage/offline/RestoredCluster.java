package io.raftd.storage.offline;

import io.raftd.files.WriteBehind;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.HardStateFile;
import io.raftd.storage.Identity;
import io.raftd.storage.Identity.Parent;
import io.raftd.storage.IdentityFile;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.SpaceReservations;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.log.SegmentedLog;
import io.raftd.storage.snapshot.SnapshotDirectory;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Creates the data directory of a new one-voter cluster that starts from another cluster's state.
 *
 * <p>The new cluster keeps the log index, the term, the client sessions and the cluster's clock.
 * The membership is new. Each log entry's checksum depends on the previous entry's checksum. This
 * chain restarts from the new cluster id, so the new log cannot be mistaken for a continuation of
 * the old log.
 *
 * @param self the only voter: a node id, and a new random id for the data directory
 * @param address the address at which other nodes reach the voter
 * @param cluster a new cluster id
 * @param parent the cluster that the state comes from
 * @param from the position in the parent cluster's log at which the state was taken
 */
public record RestoredCluster(
        ReplicaId self, String address, UUID cluster, UUID parent, SnapshotPoint from) {
    /** Returns the metadata of the new cluster's first snapshot. */
    public SnapshotPoint point() {
        return new SnapshotPoint(
                from.index(),
                from.term(),
                Entry.chainSeed(cluster),
                from.clusterTimeMs(),
                from.wallTimeMs(),
                from.index(),
                configuration());
    }

    /** Removed ids stay removed, because their certificates would otherwise regain their rights. */
    private Configuration configuration() {
        Configuration old = from.configuration();
        Set<String> ids = old.removedIds();
        List<ReplicaId> removed = old.removed().stream()
                .filter(gone -> ids.contains(gone.node()) && !gone.node().equals(self.node()))
                .toList();
        Configuration.Group alone =
                new Configuration.Group(List.of(new Member(self, address)), List.of());
        return new Configuration(alone, null, removed, null, old.featureLevel());
    }

    /**
     * Fills an empty directory with a snapshot of the state, an empty log, the hard state (term and
     * vote) and finally the identity file. Each part is durable before the next is written.
     *
     * <p>After a crash or an I/O failure, the directory may be only partly filled. The identity
     * file is then missing, so a node refuses to start there.
     *
     * @param files the directory, which the caller must close
     * @param state the state at {@code from}
     * @param uuids supplies the random nonce of each log segment
     * @throws IOException if the state cannot be read or written
     * @throws IllegalArgumentException if the directory has a node's data
     */
    public Snapshot write(DataFiles files, StateMachine.View state, Supplier<UUID> uuids)
            throws IOException {
        FailStopFiles disk = new FailStopFiles(files);
        List<String> found = DirectoryLayout.contents(files).stream()
                .filter(DirectoryLayout::isData)
                .toList();
        if (!found.isEmpty()) {
            throw new IllegalArgumentException("not empty: " + String.join(", ", found));
        }
        SnapshotPoint point = point();
        disk.createDirectory(DirectoryLayout.SNAPSHOTS);
        Parent origin = new Parent(parent, from.index(), from.term());
        Identity identity = new Identity(
                point.configuration().featureLevel(),
                self.node(),
                self.disk(),
                cluster,
                false,
                false,
                origin);
        SnapshotDirectory snapshots = new SnapshotDirectory(
                files,
                new IdentityFile(identity),
                new SpaceReservations(0),
                new HistoryDirectory(files));
        snapshots.setCluster(cluster, null);
        Snapshot written = snapshots.write(point, state, WriteBehind::new);
        SegmentedLog.createAfter(
                disk, cluster, point, DataDirectory.Options.DEFAULT.segmentSize(), uuids);
        HardStateFile.create(disk, identity).write(new HardState(from.term(), null));
        disk.fsyncDirectory("");
        IdentityFile.replace(disk, identity);
        return written;
    }

    /**
     * Deletes what {@link #write} has written, durably. The folders stay, since they may be links.
     */
    public static void erase(DataFiles files) throws IOException {
        List<String> names = files.list("");
        for (String file : List.of(
                Identity.FILE, Identity.FILE + SegmentedLog.TEMP_SUFFIX, HardStateFile.NAME)) {
            if (names.contains(file)) {
                files.delete(file);
            }
        }
        files.fsyncDirectory("");
        for (String folder : DirectoryLayout.FOLDERS) {
            if (names.contains(folder)) {
                for (String name : files.list(folder)) {
                    files.delete(folder + "/" + name);
                }
                files.fsyncDirectory(folder);
            }
        }
    }
}
