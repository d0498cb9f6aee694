package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.ArchiveSource;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftd.files.ByteMeters;
import io.raftd.node.port.Archive;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.StartPreview;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of a stopped node, with its archive. The directory is locked while this object is open,
 * and no file is changed.
 *
 * <p>Only a scan of the whole directory shows which entries are intact. {@link #read} passes the
 * entries on during such a scan. Access by index needs a scan of its own, which runs on first use.
 */
public final class DirectoryLog implements ArchiveSource, Closeable {
    /** The entries that the log offers. */
    public enum Scope {
        /** Like {@link #ARCHIVE}, but {@link #read} leaves out the archive, which saves a scan. */
        LOG,
        /** Access by index ends at the last entry that is known to be committed. */
        ARCHIVE,
        /**
         * Access by index includes the later entries. They may have been acknowledged, because a
         * node stores its commit index late and without an fsync.
         */
        UNCOMMITTED
    }

    /** What access by index needs to know. */
    private record Indexed(String node, Archive archive, long lastIndex, ArchiveListed retained) {}

    private final Path directory;
    private final DiskFiles files;
    private final Scope scope;
    private @Nullable OfflineReplica replica;
    private @Nullable Indexed indexed;
    private StoppedNode.@Nullable Contents contents;

    private DirectoryLog(Path directory, DiskFiles files, Scope scope) {
        this.directory = directory;
        this.files = files;
        this.scope = scope;
    }

    /**
     * Locks a data directory.
     *
     * @throws DirectoryException if the directory is unreadable or its node is running
     */
    public static DirectoryLog open(Path directory, ByteMeters meters, Scope scope) {
        StoppedDirectory.checkIsDataDirectory(directory);
        return StoppedDirectory.translated(
                directory,
                () -> new DirectoryLog(
                        directory, StoppedDirectory.openToRead(directory, meters), scope));
    }

    /** Saves the scan for access by index, if the caller has found the directory intact. */
    void assumeIntact(String node, long lastIndex) {
        indexed = StoppedDirectory.translated(directory, () -> index(node, files, lastIndex));
    }

    private Indexed indexed() {
        if (indexed == null) {
            indexed = StoppedDirectory.translated(directory, this::verify);
        }
        return indexed;
    }

    private Indexed verify() throws IOException {
        boolean whole = scope == Scope.UNCOMMITTED;
        DataFiles usable = whole ? StartPreview.withMostData(files) : StartPreview.of(files);
        replica = OfflineReplica.read(usable);
        SnapshotPoint end = replica.end();
        long last = whole && end != null ? end.index() : replica.committedIndex();
        return index(replica.identity().node(), usable, last);
    }

    private static Indexed index(String node, DataFiles files, long lastIndex) throws IOException {
        Archive archive = new ArchiveDirectory(files);
        Archive.Retained retained = archive.retained(lastIndex);
        ArchiveListed.Builder listed = ArchiveListed.newBuilder()
                .setFirstIndex(retained.firstIndex())
                .setLastIndex(retained.lastIndex());
        for (Archive.Base base : retained.bases()) {
            listed.addBasesBuilder()
                    .setIndex(base.index())
                    .setTerm(base.term())
                    .setBytes(base.bytes())
                    .setWallTimeMs(base.wallTimeMs());
        }
        return new Indexed(node, archive, lastIndex, listed.build());
    }

    private OfflineReplica replica() {
        var _ = indexed();
        return Objects.requireNonNull(replica);
    }

    /** Returns whether compaction has ever set files aside in the directory. */
    static boolean hasArchive(Path directory) {
        return Files.isDirectory(directory.resolve(ArchivedFiles.DIRECTORY));
    }

    public UUID cluster() {
        return Objects.requireNonNull(replica().identity().cluster());
    }

    /** Returns the damage that keeps the node from starting, or null if there is none. */
    public @Nullable DamageException damage() {
        List<Defect> damage = replica().damage();
        return damage.isEmpty() ? null : DirectoryDamage.of(directory, node(), damage);
    }

    @Override
    public String node() {
        return indexed().node;
    }

    @Override
    public ArchiveListed retained() {
        return indexed().retained;
    }

    @Override
    public byte[] snapshot(long index, long offset) {
        return StoppedDirectory.translated(
                directory, () -> indexed().archive.snapshot(index, offset, PAGE_BYTES));
    }

    @Override
    public byte[] records(long from, int maxBytes) {
        if (from < firstIndex()) {
            throw StoppedDirectory.missing(new NoSuchFileException("entry " + from));
        }
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (Entry entry : StoppedDirectory.translated(
                directory, () -> indexed().archive.entries(from, indexed().lastIndex, maxBytes))) {
            records.write(entry.buffer(), entry.offset(), entry.length());
        }
        return records.toByteArray();
    }

    /**
     * Reads every intact entry of the range, also if it is uncommitted or follows damage. The
     * directory's own meter shows the progress.
     */
    @Override
    public void read(
            long from,
            long to,
            LogDecoder decoder,
            Consumer<LogEntry> action,
            LongConsumer progress) {
        if (readsArchive()) {
            decoder.lookBackIn(this);
            long end = Math.min(to, replica().firstIndex() - 1);
            ArchiveSource.super.read(Math.max(from, firstIndex()), end, decoder, action, _ -> {});
        }
        contents = StoppedNode.scan(
                directory,
                files,
                true,
                decoder::snapshot,
                entry -> decoder.accept(
                        entry, from <= entry.index() && entry.index() <= to, action));
    }

    private boolean readsArchive() {
        return scope != Scope.LOG && hasArchive(directory);
    }

    /** Returns what {@link #read} has found. */
    public StoppedNode.Contents contents() {
        return Objects.requireNonNull(contents);
    }

    /** Returns the oldest entry that {@link #read} could have read, or 0 if the log is empty. */
    public long oldestFound() {
        return Math.min(contents().firstIndex(), readsArchive() ? firstIndex() : Long.MAX_VALUE);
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
