package io.raftctl.offline;

import io.raftd.files.ByteMeters;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.StartPreview;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the snapshots and the committed entries of a stopped node, without changing a file. */
public final class StoppedArchive extends ArchiveFiles implements Closeable {
    private final Path directory;
    private final DataFiles files;
    private final OfflineReplica replica;

    private StoppedArchive(
            Path directory, DataFiles files, OfflineReplica replica, long lastIndex) {
        super(directory, files, replica.identity().node(), lastIndex);
        this.directory = directory;
        this.files = files;
        this.replica = replica;
    }

    /**
     * Locks and verifies a data directory.
     *
     * @throws DirectoryException if the directory is unreadable or its node is running
     */
    public static StoppedArchive open(Path directory, ByteMeters meters) {
        return open(directory, meters, false);
    }

    /**
     * Also reads the entries that are not known to be committed. They may have been acknowledged,
     * because a node stores its commit index late and without an fsync.
     */
    public static StoppedArchive withWholeLog(Path directory, ByteMeters meters) {
        return open(directory, meters, true);
    }

    private static StoppedArchive open(Path directory, ByteMeters meters, boolean whole) {
        StoppedDirectory.checkIsDataDirectory(directory);
        return StoppedDirectory.translated(directory, () -> {
            DiskFiles files = StoppedDirectory.openToRead(directory, meters);
            try {
                DataFiles usable =
                        whole ? StartPreview.withMostData(files) : StartPreview.of(files);
                OfflineReplica replica = OfflineReplica.read(usable);
                SnapshotPoint end = replica.end();
                long last = whole && end != null ? end.index() : replica.committedIndex();
                return new StoppedArchive(directory, usable, replica, last);
            } catch (IOException | RuntimeException e) {
                files.close();
                throw e;
            }
        });
    }

    /** Returns whether compaction has ever set files aside in the directory. */
    public static boolean exists(Path directory) {
        return Files.isDirectory(directory.resolve(ArchivedFiles.DIRECTORY));
    }

    public UUID cluster() {
        return Objects.requireNonNull(replica.identity().cluster());
    }

    /** Returns the first index of the log that the node itself uses. */
    public long logStart() {
        return replica.firstIndex();
    }

    /** Returns the damage that keeps the node from starting, or null if there is none. */
    public @Nullable DamageException damage() {
        return replica.damage().isEmpty()
                ? null
                : DirectoryDamage.of(directory, node(), replica.damage());
    }

    public LogDecoder.Past past() {
        ArchiveListed retained = retained();
        return new KeptPast() {
            @Override
            public byte[] records(long from, int maxBytes) {
                return from < retained.getFirstIndex()
                        ? new byte[0]
                        : StoppedArchive.this.records(from, maxBytes);
            }

            @Override
            protected List<SnapshotInfo> bases() {
                return retained.getBasesList();
            }

            @Override
            protected byte[] startOfBase(long index) {
                return snapshot(index, 0);
            }
        };
    }

    /** Reads the times of all committed entries from index {@code from} on. */
    public LogTimes times(long from, LogTimes.Progress progress) {
        ArchiveListed retained = retained();
        return new LogTimes(
                this::records,
                Math.max(from, retained.getFirstIndex()),
                retained.getLastIndex(),
                List.of(),
                progress);
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw StoppedDirectory.failed(directory, e);
        }
    }
}
