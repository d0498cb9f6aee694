package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftd.files.ByteMeters;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogVisitor;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.offline.StartPreview;
import io.raftd.storage.snapshot.StoredSnapshot;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads and verifies the whole data directory of a stopped node, without changing it. */
public final class StoppedNode {

    /** One file of the log. If it has no records, {@code lastIndex == firstIndex - 1}. */
    public record SegmentFile(String file, long firstIndex, long lastIndex, long bytes) {}

    /**
     * A snapshot file, valid or damaged.
     *
     * @param metadata the snapshot's position and checksum, or null if the file is damaged
     * @param defect a description of the damage, or null if the file is valid
     */
    public record SnapshotEntry(
            String file,
            long bytes,
            @Nullable SnapshotMetadata metadata,
            @Nullable String defect) {}

    /**
     * The position and checksum of a valid snapshot.
     *
     * @param timeMs the creation time of the snapshot's last entry by the leader's clock, in
     *     milliseconds since the epoch
     * @param checksum the SHA-256 of the whole file, in hexadecimal
     */
    public record SnapshotMetadata(long index, long term, long timeMs, String checksum) {}

    /**
     * The contents of a data directory. Both indexes are 0 if the log has no records.
     *
     * @param node the node's id, or null if the directory has no valid identity file
     * @param snapshots the snapshot files, oldest first
     * @param damage the error that describes why the node cannot start, or null if the node can
     *     start
     * @param crashLeftovers the incomplete writes and files that a crash left. The node removes
     *     them at its next start.
     */
    public record Contents(
            @Nullable String node,
            long firstIndex,
            long lastIndex,
            List<SegmentFile> segments,
            List<SnapshotEntry> snapshots,
            @Nullable DamageException damage,
            List<String> crashLeftovers) {}

    private StoppedNode() {}

    /**
     * Verifies the directory as it is.
     *
     * @throws DirectoryException if the directory is unreadable or its node is running
     */
    public static Contents check(Path directory, ByteMeters meters) {
        StoppedDirectory.checkIsDataDirectory(directory);
        return StoppedDirectory.translated(directory, () -> {
            try (DiskFiles files = StoppedDirectory.openToRead(directory, meters)) {
                return scan(directory, files, false, _ -> {}, _ -> {});
            }
        });
    }

    /**
     * Verifies the files, as they are or as a start would leave them. Passes on the newest
     * snapshot, and then each valid entry, oldest first.
     */
    static Contents scan(
            Path directory,
            DataFiles files,
            boolean asStarted,
            Consumer<SnapshotPoint> snapshot,
            Consumer<Entry> entries) {
        try {
            Collector collector = new Collector(snapshot, entries);
            DirectoryInspection inspected =
                    DirectoryInspection.of(asStarted ? StartPreview.of(files) : files, collector);
            return collector.contents(directory, inspected, files);
        } catch (NoSuchFileException e) {
            throw StoppedDirectory.missing(e);
        } catch (StorageFailure e) {
            throw StoppedDirectory.inaccessible(directory, e);
        } catch (IOException e) {
            throw StoppedDirectory.failed(directory, e);
        }
    }

    private static final class Collector implements LogVisitor {
        private final Consumer<SnapshotPoint> snapshot;
        private final Consumer<Entry> entries;
        private final List<SegmentFile> segments = new ArrayList<>();
        private final List<Defect> damage = new ArrayList<>();
        private final List<String> crashLeftovers = new ArrayList<>();
        private @Nullable SegmentFile segment;
        private long first;
        private long last;

        Collector(Consumer<SnapshotPoint> snapshot, Consumer<Entry> entries) {
            this.snapshot = snapshot;
            this.entries = entries;
        }

        @Override
        public void base(SnapshotPoint point) {
            snapshot.accept(point);
        }

        @Override
        public void segment(SegmentHeader header, long bytes) {
            endSegment();
            segment = new SegmentFile(header.file(), header.firstIndex(), 0, bytes);
            last = header.firstIndex() - 1;
        }

        @Override
        public void record(Entry entry, long position) {
            first = first == 0 ? entry.index() : first;
            last = entry.index();
            entries.accept(entry);
        }

        @Override
        public void mark(FsyncMark mark, long position) {}

        @Override
        public void end(long position) {}

        @Override
        public void defect(Defect defect) {
            if (defect.kind() == Defect.Kind.TORN || defect.kind() == Defect.Kind.LEFTOVER) {
                crashLeftovers.add(DirectoryDamage.describe(defect));
            } else {
                damage.add(defect);
            }
        }

        private void endSegment() {
            if (segment != null) {
                segments.add(
                        new SegmentFile(segment.file, segment.firstIndex, last, segment.bytes));
            }
        }

        Contents contents(Path directory, DirectoryInspection inspected, DataFiles files)
                throws IOException {
            endSegment();
            String node =
                    inspected.identity() == null ? null : inspected.identity().node();
            return new Contents(
                    node,
                    first,
                    first == 0 ? 0 : last,
                    List.copyOf(segments),
                    inspected.snapshots().stream().map(StoppedNode::snapshot).toList(),
                    damage.isEmpty()
                            ? null
                            : StartPreview.mendsAll(files)
                                    ? DirectoryDamage.mendedByStart(directory, damage)
                                    : DirectoryDamage.of(directory, node, damage),
                    List.copyOf(crashLeftovers));
        }
    }

    private static SnapshotEntry snapshot(StoredSnapshot stored) {
        Snapshot intact = stored.snapshot();
        SnapshotMetadata metadata = intact == null
                ? null
                : new SnapshotMetadata(
                        intact.index(),
                        intact.term(),
                        intact.point().wallTimeMs(),
                        intact.digest());
        Defect defect = stored.defect();
        return new SnapshotEntry(
                stored.file(),
                stored.bytes(),
                metadata,
                defect == null ? null : DirectoryDamage.describe(defect));
    }
}
