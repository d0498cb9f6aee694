package io.raftd.storage.offline;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.Identity;
import io.raftd.storage.archive.SnapshotFallback;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.snapshot.SnapshotScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stopped node's files as its start would arrange them, if a {@link SnapshotFallback} stands in
 * for a damaged snapshot. It can also show the log that a rebuild has set aside. It only reads.
 */
public final class StartPreview implements DataFiles {
    private final DataFiles files;
    private final Predicate<String> hidden;

    /** The file that would get each new name. */
    private final Map<String, String> sources;

    private StartPreview(DataFiles files, Map<String, String> sources, Predicate<String> hidden) {
        this.files = files;
        this.sources = sources;
        this.hidden = hidden;
    }

    /** Returns {@code files} itself if a start would move nothing. */
    public static DataFiles of(DataFiles files) throws IOException {
        SnapshotFallback fallback = fallback(files);
        return fallback == null
                ? files
                : new StartPreview(files, fallback.restored(), fallback::setsAside);
    }

    /**
     * Works like {@link #of}. But for a node that is rebuilding, shows the log that it has set
     * aside, if that reaches further than the new one.
     */
    public static DataFiles withMostData(DataFiles files) throws IOException {
        DataFiles current = of(files);
        Identity identity = Identity.read(files);
        if (identity == null || !identity.rebuilding()) {
            return current;
        }
        DataFiles before = of(beforeRebuild(files));
        Comparator<@Nullable SnapshotPoint> order =
                Comparator.nullsFirst(Comparator.comparingLong(SnapshotPoint::term)
                        .thenComparingLong(SnapshotPoint::index));
        return order.compare(
                                OfflineReplica.read(before).end(),
                                OfflineReplica.read(current).end())
                        > 0
                ? before
                : current;
    }

    /** The newest segment moves first, so older ones that a crash has left are part of that log. */
    private static DataFiles beforeRebuild(DataFiles files) throws IOException {
        TreeMap<String, String> sources = new TreeMap<>();
        for (String name : files.list(DirectoryLayout.DAMAGED)) {
            String aside = DirectoryLayout.DAMAGED + "/" + name;
            if (DirectoryLayout.firstIndexOfSegment(name) > 0) {
                sources.put(DirectoryLayout.LOG + "/" + name, aside);
            } else if (!SnapshotScan.files(List.of(name)).isEmpty()
                    && !files.list(DirectoryLayout.SNAPSHOTS).contains(name)) {
                sources.put(DirectoryLayout.SNAPSHOTS + "/" + name, aside);
            }
        }
        return new StartPreview(
                files,
                sources,
                file -> file.startsWith(DirectoryLayout.LOG + "/")
                        && sources.floorKey(file) != null);
    }

    /** Returns the fallback that a start would take, or null. */
    public static @Nullable SnapshotFallback fallback(DataFiles files) throws IOException {
        try {
            Identity identity = Identity.read(files);
            return identity == null || identity.cluster() == null
                    ? null
                    : SnapshotFallback.find(files, identity.cluster());
        } catch (StorageFailure e) {
            if (e.kind() == StorageFailure.Kind.FAILED) {
                throw e;
            }
            // Whoever reads the directory next reports that damage.
            return null;
        }
    }

    /** Returns whether the directory is damaged, but only in ways that a start mends. */
    public static boolean mendsAll(DataFiles files) throws IOException {
        return of(files) instanceof StartPreview preview
                && OfflineReplica.read(preview).damage().isEmpty();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        String prefix = directory + "/";
        Stream<String> staying = files.list(directory).stream()
                .filter(name ->
                        !sources.containsValue(prefix + name) && !hidden.test(prefix + name));
        Stream<String> arriving = sources.keySet().stream()
                .filter(file -> file.startsWith(prefix))
                .map(file -> file.substring(prefix.length()));
        return Stream.concat(staying, arriving).distinct().sorted().toList();
    }

    @Override
    public long size(String file) throws IOException {
        return files.size(sources.getOrDefault(file, file));
    }

    @Override
    public int read(String file, long position, ByteBuffer into) throws IOException {
        return files.read(sources.getOrDefault(file, file), position, into);
    }

    @Override
    public long freeBytes() throws IOException {
        return files.freeBytes();
    }

    @Override
    public void create(String file) {
        throw readOnly(file);
    }

    @Override
    public void write(String file, long position, ByteBuffer from) {
        throw readOnly(file);
    }

    @Override
    public void fsync(String file) {
        throw readOnly(file);
    }

    @Override
    public void truncate(String file, long size) {
        throw readOnly(file);
    }

    @Override
    public void rename(String from, String to) {
        throw readOnly(from);
    }

    @Override
    public void delete(String file) {
        throw readOnly(file);
    }

    @Override
    public void createDirectory(String directory) {
        throw readOnly(directory);
    }

    @Override
    public void fsyncDirectory(String directory) {
        throw readOnly(directory);
    }

    /** Only a start moves the files. A write through their previewed names is a bug. */
    private static UnsupportedOperationException readOnly(String file) {
        return new UnsupportedOperationException("a preview cannot change " + file);
    }

    @Override
    public DataFiles forAnotherThread() {
        return new StartPreview(files.forAnotherThread(), sources, hidden);
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
