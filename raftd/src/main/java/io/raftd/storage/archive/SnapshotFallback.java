package io.raftd.storage.archive;

import static java.util.Objects.requireNonNull;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.storage.archive.Inventory.LogFile;
import io.raftd.storage.archive.Inventory.StateFile;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.log.SegmentReader;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotScan;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The way around a damaged newest snapshot: an older state, and the log from there on. Both may be
 * in the archive. The node loses nothing, and only applies more entries when it starts.
 */
public final class SnapshotFallback {
    private static final int READ_BYTES = 1 << 20;

    private final Defect defect;
    private final StateFile base;

    /** The segments that follow the base, oldest first. */
    private final List<LogFile> segments;

    private SnapshotFallback(Defect defect, StateFile base, List<LogFile> segments) {
        this.defect = defect;
        this.base = base;
        this.segments = segments;
    }

    /**
     * Examines the directory of a stopped node. Returns null unless its newest snapshot is damaged,
     * and intact files lead to the same state.
     */
    public static @Nullable SnapshotFallback find(DataFiles files, UUID cluster)
            throws IOException {
        List<String> stored = SnapshotScan.files(files.list(DirectoryLayout.SNAPSHOTS));
        if (stored.isEmpty()) {
            return null;
        }
        String file = stored.getLast();
        Defect defect =
                new SnapshotScan(new FailStopFiles(files), cluster).read(file).defect();
        if (defect == null || defect.kind() != Defect.Kind.DAMAGE) {
            return null;
        }
        SnapshotHeader.Name lost =
                requireNonNull(SnapshotHeader.name(file.substring(file.indexOf('/') + 1)));
        Inventory found = new InventoryReader(new SegmentReader()).read(files);
        for (int i = found.snapshots().size() - 1; i >= 0; i--) {
            StateFile base = found.snapshots().get(i);
            if (base.index() < lost.index() && isIntact(files, base, cluster)) {
                List<LogFile> segments = found.segments().stream()
                        .filter(segment -> segment.lastIndex() > base.index())
                        .toList();
                return leads(files, base, segments, lost)
                        ? new SnapshotFallback(defect, base, segments)
                        : null;
            }
        }
        return null;
    }

    private static boolean isIntact(DataFiles files, StateFile state, UUID cluster)
            throws IOException {
        if (state.index() == 0) {
            return true;
        }
        try {
            SnapshotReader in = new SnapshotReader(
                    new FileInput((at, into) -> files.read(state.file(), at, into)));
            return in.header().cluster().equals(cluster) && in.end().index() == state.index();
        } catch (DamagedSnapshotException e) {
            return false;
        } finally {
            files.release(state.file());
        }
    }

    /** Returns whether the segments hold every entry from the base to the lost snapshot. */
    private static boolean leads(
            DataFiles files, StateFile base, List<LogFile> segments, SnapshotHeader.Name lost) {
        SegmentReader reader = new SegmentReader();
        long next = base.index() + 1;
        long term = 0;
        try {
            for (LogFile segment : segments) {
                long last = Math.min(segment.lastIndex(), lost.index());
                while (next <= last) {
                    List<Entry> entries =
                            reader.read(files, segment.file(), next, last, READ_BYTES);
                    next += entries.size();
                    term = entries.getLast().term();
                }
            }
        } catch (StorageFailure e) {
            if (e.kind() != StorageFailure.Kind.CORRUPT) {
                throw e;
            }
            return false;
        }
        return next > lost.index() && term == lost.term();
    }

    /** Says what is damaged, and what replaces it. */
    @Override
    public String toString() {
        return defect + "; the node recovers its state from the log"
                + (base.index() == 0 ? "" : " and the snapshot at index " + base.index())
                + " instead";
    }

    /**
     * Takes the files out of the archive, and sets the newer snapshots aside. After a crash between
     * two steps, {@link #find} finds the rest.
     */
    public void apply(FailStopFiles disk) {
        restored().forEach((file, archived) -> restore(disk, archived, file));
        disk.setAside(SnapshotScan.files(disk.list(DirectoryLayout.SNAPSHOTS)).stream()
                .filter(this::setsAside)
                .toList());
    }

    /** Returns the archived file that gets each name, in the order of the moves. */
    public Map<String, String> restored() {
        Map<String, String> sources = new LinkedHashMap<>();
        for (int i = segments.size() - 1; i >= 0; i--) {
            LogFile segment = segments.get(i);
            if (segment.archived()) {
                sources.put(SegmentHeader.file(segment.firstIndex()), segment.file());
            }
        }
        if (base.archived()) {
            sources.put(baseFile(), base.file());
        }
        return sources;
    }

    /** Returns whether this is a snapshot that is newer than the one that stands in. */
    public boolean setsAside(String file) {
        return file.startsWith(DirectoryLayout.SNAPSHOTS + "/") && file.compareTo(baseFile()) > 0;
    }

    private String baseFile() {
        return SnapshotHeader.file(base.index(), base.base().term());
    }

    private static void restore(FailStopFiles disk, String archived, String file) {
        disk.move(archived, file);
        disk.fsyncDirectory(file.substring(0, file.indexOf('/')));
        disk.fsyncDirectory(ArchivedFiles.DIRECTORY);
    }
}
