package io.raftd.storage.archive;

import io.raftd.node.port.Archive;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.archive.Inventory.LogFile;
import io.raftd.storage.archive.Inventory.StateFile;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.log.SegmentReader;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds an {@link Inventory} while other threads move files into the archive. */
final class InventoryReader {
    private static final Pattern ARCHIVED_SEGMENT =
            Pattern.compile(ArchivedFiles.DIRECTORY + "/0(\\d{19})-0(\\d{19})\\.log");

    private static final Pattern INSTALL_MARK =
            Pattern.compile(ArchivedFiles.DIRECTORY + "/00(\\d{18})\\.installed");

    /** The last index of the active segment. */
    private static final long ACTIVE = Long.MAX_VALUE;

    private final SegmentReader segmentReader;

    /** What is known of files that never change, so that they are opened only once. */
    private final Map<String, LogFile> knownSegments = new HashMap<>();

    private final Map<String, StateFile> knownSnapshots = new HashMap<>();

    InventoryReader(SegmentReader segmentReader) {
        this.segmentReader = segmentReader;
    }

    /** Throws NoSuchFileException if a file moves away meanwhile. */
    Inventory read(DataFiles files) throws IOException {
        List<String> names = stableListing(files);
        knownSegments.keySet().retainAll(new HashSet<>(names));
        knownSnapshots.keySet().retainAll(new HashSet<>(names));
        List<String> useless = new ArrayList<>();
        List<LogFile> segments = segments(files, names, useless);
        long firstIndex =
                segments.isEmpty() ? Long.MAX_VALUE : segments.getFirst().firstIndex();
        long oldestBase = oldestBase(names, firstIndex, useless);
        List<StateFile> snapshots = new ArrayList<>();
        if (firstIndex == 1) {
            addEmptyState(files, segments.getFirst(), snapshots);
        }
        for (String file : names) {
            if (!file.startsWith(DirectoryLayout.LOG)
                    && SnapshotHeader.name(baseName(file)) != null) {
                StateFile state = snapshot(files, file);
                if (state != null && (!state.archived() || state.index() >= oldestBase)) {
                    snapshots.add(state);
                } else if (isArchived(file)) {
                    useless.add(file);
                }
            }
        }
        snapshots.sort(Comparator.comparingLong(StateFile::index));
        return new Inventory(segments, snapshots, useless);
    }

    /** An archived snapshot counts only if the log continues it, and no install has followed it. */
    private static long oldestBase(List<String> names, long firstIndex, List<String> useless) {
        long oldest = firstIndex - 1;
        for (String file : names) {
            Matcher mark = INSTALL_MARK.matcher(file);
            if (mark.matches()) {
                long index = Long.parseLong(mark.group(1));
                oldest = Math.max(oldest, index);
                if (index < firstIndex) {
                    useless.add(file);
                }
            }
        }
        return oldest;
    }

    /** Lists until two listings agree. A single one can miss a moving file, and so show a gap. */
    private static List<String> stableListing(DataFiles files) throws IOException {
        List<String> before = null;
        while (true) {
            List<String> names = new ArrayList<>();
            for (String directory : List.of(
                    ArchivedFiles.DIRECTORY, DirectoryLayout.LOG, DirectoryLayout.SNAPSHOTS)) {
                files.list(directory).forEach(name -> names.add(directory + "/" + name));
            }
            if (names.equals(before)) {
                return names;
            }
            before = names;
        }
    }

    /** Walks back from the active segment, for as long as each file ends where the next begins. */
    private List<LogFile> segments(DataFiles files, List<String> names, List<String> useless)
            throws IOException {
        List<LogFile> segments = new ArrayList<>();
        long lastIndex = ACTIVE;
        for (int i = names.size() - 1; i >= 0; i--) {
            String file = names.get(i);
            LogFile segment = isArchived(file)
                    ? archivedSegment(files, file)
                    : liveSegment(files, file, lastIndex);
            if (segment != null && segment.lastIndex() == lastIndex) {
                segments.add(segment);
                lastIndex = segment.firstIndex() - 1;
            } else if (segment != null) {
                useless.add(file);
            }
        }
        Collections.reverse(segments);
        return segments;
    }

    private @Nullable LogFile liveSegment(DataFiles files, String file, long lastIndex)
            throws IOException {
        long firstIndex = file.startsWith(DirectoryLayout.LOG)
                ? DirectoryLayout.firstIndexOfSegment(baseName(file))
                : 0;
        LogFile known = knownSegments.get(file);
        boolean sealed = known != null && known.lastIndex() == lastIndex && lastIndex != ACTIVE;
        if (firstIndex != 0 && !sealed) {
            knownSegments.put(
                    file, new LogFile(file, firstIndex, lastIndex, files.size(file), false));
        }
        return knownSegments.get(file);
    }

    private @Nullable LogFile archivedSegment(DataFiles files, String file) throws IOException {
        Matcher name = ARCHIVED_SEGMENT.matcher(file);
        if (!knownSegments.containsKey(file) && name.matches()) {
            long firstIndex = Long.parseUnsignedLong(name.group(1));
            long lastIndex = Long.parseUnsignedLong(name.group(2));
            knownSegments.put(
                    file, new LogFile(file, firstIndex, lastIndex, files.size(file), true));
        }
        return knownSegments.get(file);
    }

    /** Adds the state before the first entry, unless that entry is damaged or has yet to arrive. */
    private void addEmptyState(DataFiles files, LogFile first, List<StateFile> to) {
        try {
            to.add(knownSnapshots.computeIfAbsent(first.file(), file -> {
                long timeMs =
                        segmentReader.read(files, file, 1, 1, 0).getFirst().wallTimeMs();
                return new StateFile("", new Archive.Base(0, 0, 0, timeMs), 0, false);
            }));
        } catch (StorageFailure e) {
            if (e.kind() != StorageFailure.Kind.CORRUPT) {
                throw e;
            }
        }
    }

    /** Returns null if the snapshot's header is damaged. */
    private @Nullable StateFile snapshot(DataFiles files, String file) throws IOException {
        if (!knownSnapshots.containsKey(file)) {
            SnapshotPoint point;
            try {
                point = new SnapshotReader(new FileInput(
                                (at, into) -> new FailStopFiles(files).read(file, at, into)))
                        .header()
                        .point();
            } catch (DamagedSnapshotException e) {
                return null;
            }
            Archive.Base base = new Archive.Base(
                    point.index(), point.term(), files.size(file), point.wallTimeMs());
            knownSnapshots.put(file, new StateFile(file, base, point.chain(), isArchived(file)));
        }
        return knownSnapshots.get(file);
    }

    private static boolean isArchived(String file) {
        return file.startsWith(ArchivedFiles.DIRECTORY);
    }

    private static String baseName(String file) {
        return file.substring(file.indexOf('/') + 1);
    }
}
