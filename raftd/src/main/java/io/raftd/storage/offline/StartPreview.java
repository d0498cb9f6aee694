package io.raftd.storage.offline;

import io.raftd.node.port.StorageFailure;
import io.raftd.storage.Identity;
import io.raftd.storage.archive.SnapshotFallback;
import io.raftd.storage.file.DataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stopped node's files as its start would arrange them, if a {@link SnapshotFallback} stands in
 * for a damaged snapshot. It only reads.
 */
public final class StartPreview implements DataFiles {
    private final DataFiles files;
    private final SnapshotFallback fallback;

    /** The file that would get each new name. */
    private final Map<String, String> sources;

    private StartPreview(DataFiles files, SnapshotFallback fallback) {
        this.files = files;
        this.fallback = fallback;
        sources = fallback.restored();
    }

    /** Returns {@code files} itself if a start would move nothing. */
    public static DataFiles of(DataFiles files) throws IOException {
        SnapshotFallback fallback = fallback(files);
        return fallback == null ? files : new StartPreview(files, fallback);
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
                .filter(name -> !sources.containsValue(prefix + name)
                        && !fallback.setsAside(prefix + name));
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
    public void close() throws IOException {
        files.close();
    }
}
