package io.raftctl.offline;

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
import java.util.function.BiConsumer;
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
     * Reads the directory, as a start would leave it, and passes each valid entry to
     * {@code entries}, oldest first.
     *
     * @throws DirectoryException if the directory is unreadable or its node is running
     */
    public static Contents read(Path directory, ByteMeters meters, Consumer<LogEntry> entries) {
        return read(directory, meters, new LogDecoder(null), entries);
    }

    /** Passes the entries through a decoder, which may have seen earlier ones. */
    public static Contents read(
            Path directory, ByteMeters meters, LogDecoder decoder, Consumer<LogEntry> entries) {
        return scan(directory, meters, true, (entry, past) -> decoder.accept(entry, past, entries));
    }

    /** Verifies the directory as it is. */
    public static Contents check(Path directory, ByteMeters meters) {
        return scan(directory, meters, false, (entry, past) -> {});
    }

    private static Contents scan(
            Path directory,
            ByteMeters meters,
            boolean asStarted,
            BiConsumer<Entry, LogDecoder.Past> entries) {
        StoppedDirectory.checkIsDataDirectory(directory);
        try (DiskFiles files = StoppedDirectory.openToRead(directory, meters)) {
            Collector collector = new Collector(entries);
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

    private static final class Collector implements LogVisitor, LogDecoder.Past {
        private final BiConsumer<Entry, LogDecoder.Past> entries;
        private final List<SegmentFile> segments = new ArrayList<>();
        private final List<Defect> damage = new ArrayList<>();
        private final List<String> crashLeftovers = new ArrayList<>();
        private @Nullable SegmentFile segment;
        private @Nullable SnapshotPoint base;
        private long first;
        private long last;

        Collector(BiConsumer<Entry, LogDecoder.Past> entries) {
            this.entries = entries;
        }

        @Override
        public void base(SnapshotPoint point) {
            base = point;
        }

        @Override
        public @Nullable SnapshotPoint baseBefore(long index) {
            return base != null && base.index() < index ? base : null;
        }

        /** The scan has passed on all earlier records. */
        @Override
        public byte[] records(long from, int maxBytes) {
            return new byte[0];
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
            entries.accept(entry, this);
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
