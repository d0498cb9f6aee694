package io.raftd.storage;

import io.raftd.node.port.Archive;
import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.Storage;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageRepair;
import io.raftd.node.port.StorageSpace;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.Write;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.archive.Retention;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskSurvey;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.SpaceReservations;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.log.CommitHint;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogUsage;
import io.raftd.storage.log.SegmentedLog;
import io.raftd.storage.snapshot.SnapshotChecksums;
import io.raftd.storage.snapshot.SnapshotDirectory;
import io.raftd.storage.snapshot.SnapshotScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements a node's {@link Storage} on its data directory, which holds the identity file, the
 * term and vote, the log and the snapshots. {@link #open} cleans up after a crash, and fails if the
 * data is damaged. The package documentation describes the disk format.
 */
public final class DataDirectory implements Storage, StorageRepair, StorageSpace, AutoCloseable {
    static final String ROOT = "";
    private static final long MARKS = 32 * FsyncMark.BYTES;

    private final FailStopFiles disk;
    private final SnapshotDirectory snapshots;
    private final Options options;
    private final Supplier<UUID> uuids;
    private final CommitHint hint;
    private final IdentityFile identity;
    private final ArchiveDirectory archive;
    private final SpaceReservations reservations;
    private final HistoryDirectory history;
    private final DirectoryGuard guard;

    /** Both this field and {@link #log} are null while the node belongs to no cluster. */
    private @Nullable HardStateFile hardState;

    private @Nullable SegmentedLog log;
    private volatile @Nullable LogUsage stats;
    private volatile boolean lacksSpaceForLog;

    /**
     * Storage settings.
     *
     * @param segmentSize the size in bytes at which the log starts a new file, 64 KiB to 1 GiB
     * @param retention which compacted files to keep in the archive
     */
    public record Options(long segmentSize, Retention retention) {
        public static final Options DEFAULT = new Options(64 << 20);

        /** Creates settings without an archive. */
        public Options(long segmentSize) {
            this(segmentSize, Retention.NONE);
        }

        public Options {
            if (segmentSize < 64 << 10 || segmentSize > 1 << 30) {
                throw new IllegalArgumentException("segment size of " + segmentSize
                        + " bytes is outside the valid range 65536 to 1073741824");
            }
        }
    }

    /**
     * The result of opening a directory.
     *
     * @param notes messages for the operator about the repairs made while opening
     * @param state the state of the newest snapshot, if it was loaded while opening
     */
    public record Opened(
            DataDirectory storage,
            RecoveredState recovered,
            List<String> notes,
            @Nullable StateMachine state) {
        /**
         * Returns the state of the newest snapshot, or {@code empty} if there is no snapshot. Call
         * this before any other use of the storage.
         *
         * @throws StorageFailure if the snapshot cannot be read
         */
        public StateMachine restore(StateMachine empty) {
            if (state != null) {
                return state;
            }
            Snapshot snapshot = recovered.snapshot();
            if (snapshot == null) {
                return empty;
            }
            StateMachine loaded =
                    new SnapshotScan(storage.disk, recovered.cluster()).load(snapshot, empty);
            storage.releaseSnapshots();
            return loaded;
        }
    }

    private DataDirectory(
            DataFiles files,
            FailStopFiles disk,
            HistoryDirectory history,
            Options options,
            Supplier<UUID> uuids,
            IdentityFile identity) {
        this.disk = disk;
        this.reservations = new SpaceReservations(SegmentedLog.aheadBytes(options.segmentSize));
        this.snapshots =
                new SnapshotDirectory(files.forAnotherThread(), identity, reservations, history);
        history.yieldTo(reservations);
        this.history = history;
        this.options = options;
        this.uuids = uuids;
        this.hint = CommitHint.open(disk);
        this.identity = identity;
        this.guard = new DirectoryGuard(files, disk, identity, snapshots);
        this.archive = new ArchiveDirectory(
                files,
                options.retention,
                reservations.survey(),
                () -> snapshots.hasLackedSpace() || isFull());
        snapshots.archive(options.retention.isOn());
        measureWithoutLog();
    }

    /**
     * Opens a node's directory and takes ownership of {@code files}. An empty directory gets a new
     * disk id. The returned state is durable.
     *
     * @param uuids supplies random values for the disk id and for segment nonces
     * @param reader if not null, loads the newest snapshot while that is verified, so that the file
     *     is read only once
     * @throws StorageFailure if the directory is damaged, or belongs to another node or to a
     *     removed replica
     */
    public static Opened open(
            DataFiles files,
            String node,
            Options options,
            Supplier<UUID> uuids,
            HistoryDirectory history,
            @Nullable StateMachine reader) {
        FailStopFiles disk = new FailStopFiles(files);
        List<String> notes = new ArrayList<>();
        Identity identity = IdentityFile.identify(disk, node, uuids);
        IdentityFile identityFile = new IdentityFile(identity);

        DataDirectory directory =
                new DataDirectory(files, disk, history, options, uuids, identityFile);
        UUID cluster = identity.cluster();
        DirectoryRecovery recovery = directory.recovery(notes);
        recovery.removeUnfinishedSnapshots();
        Snapshot snapshot;
        StateMachine state = null;
        SnapshotChecksums unnoted = null;
        if (identity.rebuilding() && cluster != null) {
            snapshot = LogReplacement.newestIntact(disk, cluster, notes);
        } else {
            SnapshotScan.Loaded newest =
                    new SnapshotScan(disk, cluster).newest(cluster == null ? null : reader);
            snapshot = newest == null ? null : newest.snapshot();
            state = newest == null ? null : newest.state();
            unnoted = newest == null ? null : newest.unnoted();
        }
        directory.releaseSnapshots();
        if (snapshot == null) {
            recovery.clearHistory(history);
        }
        LogSummary summary;
        if (cluster == null) {
            recovery.clearBootstrap(snapshot);
            summary = LogSummary.empty(0);
        } else {
            directory.snapshots.setCluster(cluster, snapshot);
            summary = directory.adopt(recovery.recover(cluster, snapshot));
        }
        if (unnoted != null) {
            directory.snapshots.note(unnoted);
        }
        HardState hardState =
                directory.hardState == null ? HardState.NONE : directory.hardState.state();
        ReplicaId self = new ReplicaId(node, identity.disk());
        RecoveredState recovered = new RecoveredState(
                self,
                cluster,
                hardState,
                snapshot,
                summary,
                directory.identity.get().rebuilding(),
                null,
                cluster == null ? new SnapshotScan(disk, null).uploaded() : null);
        return new Opened(directory, recovered, List.copyOf(notes), state);
    }

    /**
     * Closes the snapshots that a start has read. Left open, they would keep their space for ever.
     */
    private void releaseSnapshots() {
        SnapshotScan.files(disk.list(DirectoryLayout.SNAPSHOTS)).forEach(disk::release);
    }

    /**
     * Opens a member's directory whose log or snapshot has this defect, and leaves both alone. The
     * storage has no log until {@link #rebuild}.
     */
    public static Opened openDamaged(
            DataFiles files,
            Identity identity,
            HardState hardState,
            Defect defect,
            Options options,
            Supplier<UUID> uuids,
            HistoryDirectory history) {
        return new Opened(
                new DataDirectory(
                        files,
                        new FailStopFiles(files),
                        history,
                        options,
                        uuids,
                        new IdentityFile(identity)),
                new RecoveredState(
                        new ReplicaId(identity.node(), identity.disk()),
                        null,
                        hardState,
                        null,
                        LogSummary.empty(0),
                        false,
                        new RecoveredState.Damage(
                                Objects.requireNonNull(identity.cluster()), defect.toString()),
                        null),
                List.of(),
                null);
    }

    @Override
    public RecoveredState rebuild() {
        UUID cluster = identity.get().cluster();
        if (log != null || cluster == null) {
            throw new IllegalStateException("only a damaged directory can be rebuilt");
        }
        identity.change(disk, Identity::withoutLog);
        LogReplacement.giveUpAll(disk);
        // A history that cannot be cleared is only shorter, and the node reports that itself.
        DirectoryRecovery recovery = recovery(new ArrayList<>());
        recovery.clearHistory(history);
        snapshots.setCluster(cluster, null);
        LogSummary empty = adopt(recovery.recover(cluster, null));
        return new RecoveredState(
                new ReplicaId(identity.get().node(), identity.get().disk()),
                cluster,
                Objects.requireNonNull(hardState).state(),
                null,
                empty,
                true);
    }

    private DirectoryRecovery recovery(List<String> notes) {
        return new DirectoryRecovery(disk, identity, hint, options.segmentSize, uuids, notes);
    }

    private LogSummary adopt(DirectoryRecovery.Result recovered) {
        hardState = recovered.hardState();
        log = recovered.log();
        measured(log.stats());
        return recovered.summary();
    }

    /** Returns whether the directory holds no node data, so that a new node can use it. */
    public static boolean isEmpty(DataFiles files) {
        return IdentityFile.isNew(new FailStopFiles(files));
    }

    @Override
    public void form(UUID cluster, @Nullable Entry genesis) {
        disk.check();
        if (log != null) {
            throw new IllegalStateException("this node cannot join cluster " + cluster
                    + ", because it already belongs to cluster "
                    + identity.get().cluster());
        }
        SegmentedLog newLog =
                SegmentedLog.create(disk, cluster, genesis, options.segmentSize, uuids);
        HardStateFile newHardState =
                HardStateFile.create(disk, identity.get().withCluster(cluster));
        disk.fsyncDirectory(ROOT);
        int level = featureLevel(genesis == null ? List.of() : List.of(genesis));
        identity.change(
                disk, old -> old.withCluster(cluster).ofFormat(Math.max(old.format(), level)));
        snapshots.setCluster(cluster, null);
        hardState = newHardState;
        log = newLog;
        measured(newLog.stats());
    }

    @Override
    public void persist(List<Write> writes) {
        disk.check();
        try {
            store(writes, formed());
        } finally {
            measured(formed().stats());
        }
    }

    private void store(List<Write> writes, SegmentedLog into) {
        into.limitSegments(reservations.survey().plan().segmentLimit());
        HardStateFile file = Objects.requireNonNull(hardState);
        Write all = Write.merge(writes);
        HardState newest = all.hardState();
        Snapshot reset = all.reset();
        Boolean rebuilding = all.rebuilding();
        List<Entry> entries = all.entries();

        if (Boolean.TRUE.equals(rebuilding)) {
            identity.change(disk, Identity::withoutLog);
        }
        if (newest != null) {
            file.write(newest);
        }
        if (reset != null) {
            checkTerm(reset.term(), reset);
            checkStored(reset.index(), reset);
            into.reset(reset.point());
        }
        if (!entries.isEmpty()) {
            Entry last = entries.getLast();
            checkTerm(last.term(), last);
            reservations.survey().expectEntries();
            identity.admit(disk, featureLevel(entries));
            into.append(entries);
        }
        if (Boolean.FALSE.equals(rebuilding)) {
            disk.releaseAside();
            identity.change(disk, Identity::rebuilt);
        }
    }

    /** Returns the highest feature level of any configuration among the entries. */
    private static int featureLevel(List<Entry> entries) {
        int level = Configuration.FIRST_LEVEL;
        for (Entry e : entries) {
            if (e.type() == EntryType.CONFIGURATION) {
                level = Math.max(level, ConfigurationCodec.decode(e.payload()).featureLevel());
            }
        }
        return level;
    }

    private SegmentedLog formed() {
        if (log == null) {
            throw new IllegalStateException("cannot write before the cluster is formed");
        }
        return log;
    }

    private void checkTerm(long term, Object of) {
        long stored = Objects.requireNonNull(hardState).state().term();
        if (term > stored) {
            throw new IllegalStateException(
                    of + " has term " + term + ", which exceeds the stored term " + stored);
        }
    }

    /** Checks that a stored snapshot covers the entries that the log is about to drop. */
    private void checkStored(long index, Object what) {
        if (index > snapshots.newestIndex()) {
            throw new IllegalStateException(what
                    + " is after the newest stored snapshot, which ends at index "
                    + snapshots.newestIndex());
        }
    }

    @Override
    public void committed(Entry entry) {
        disk.check();
        hint.note(entry);
    }

    @Override
    public List<Entry> read(long from, int maxBytes) {
        disk.check();
        if (log == null) {
            throw new IllegalArgumentException(
                    "cannot read index " + from + ", because this node has no log yet");
        }
        return log.read(from, maxBytes);
    }

    @Override
    public long verify(long from) {
        return formed().verify(from);
    }

    @Override
    public void idle() {
        disk.check();
        if (log != null) {
            hint.write();
            log.idle();
            measured(log.stats());
        } else {
            measureWithoutLog();
        }
    }

    @Override
    public void probe() {
        disk.check();
        if (log == null) {
            disk.fsyncDirectory(ROOT);
            return;
        }
        // On a full copy-on-write file system, even an overwrite would fail.
        if (hardState != null && !isFull()) {
            hardState.rewrite();
        }
    }

    /**
     * Checks whether the disk has enough space to create a log. A joining node has none yet, and
     * reports a full disk if it could not create one. Otherwise {@code member add} would admit a
     * node that fails a moment later.
     */
    private void measureWithoutLog() {
        lacksSpaceForLog = disk.freeBytes()
                < SpaceReservations.SLACK_BYTES + SegmentedLog.newSegmentBytes(options.segmentSize);
    }

    @Override
    public FileCheck checkFiles() {
        formed().suspect(archive.takeUnreadableSegment());
        FileCheck found = guard.check(Objects.requireNonNull(hardState), formed());
        if (!guard.isDirectoryLost()) {
            hint.check();
        }
        return found;
    }

    @Override
    public long rewrite(LogTail tail, long neededFrom) {
        long first = guard.rewrite(Objects.requireNonNull(hardState), formed(), tail, neededFrom);
        measured(formed().stats());
        return first;
    }

    @Override
    public StorageFailure abandonLog(Configuration configuration, String loss) {
        return guard.abandonLog(configuration, loss);
    }

    /** Returns whether nothing may be written to the directory. Any thread may call this. */
    public boolean isLost() {
        return guard.isDirectoryLost();
    }

    @Override
    public void compact(long firstIndex) {
        disk.check();
        checkStored(firstIndex - 1, "index " + (firstIndex - 1));
        SegmentedLog log = formed();
        log.compact(firstIndex, options.retention.isOn());
        measured(log.stats());
    }

    @Override
    public void retire() {
        disk.check();
        if (!checkFiles().verdict().lacksDirectory()) {
            identity.change(disk, Identity::retired);
        }
    }

    /**
     * If this cluster was restored from another cluster's data, returns that other cluster.
     * Otherwise returns null.
     */
    public Identity.@Nullable Parent parent() {
        return identity.get().parent();
    }

    /**
     * Returns the snapshot store. It runs on the background executor, whereas this class runs on
     * the disk executor.
     */
    public SnapshotStore snapshots() {
        return snapshots;
    }

    /** See {@link SnapshotDirectory#writtenBytes}. */
    public long snapshotWrittenBytes() {
        return snapshots.writtenBytes();
    }

    /** Returns what measures the disk. Pruning the {@link #archive} makes it do so. */
    public DiskSurvey survey() {
        return reservations.survey();
    }

    /** Returns the archive, which needs a thread of its own. */
    public Archive archive() {
        return archive;
    }

    /** May be called from any thread. */
    @Override
    public boolean isFull() {
        LogUsage last = stats;
        return (last == null ? lacksSpaceForLog : last.full()) || reservations.isExhausted();
    }

    @Override
    public boolean reserve(long pending, long more) {
        return reservations.reserve(pending, more);
    }

    @Override
    public void awaitSnapshot(boolean due) {
        reservations.awaitSnapshot(due);
    }

    @Override
    public long preallocatedBytes() {
        return reservations.preallocatedBytes();
    }

    @Override
    public long indexBefore(long index, long bytes) {
        return Objects.requireNonNull(stats).indexBefore(index, bytes);
    }

    @Override
    public long cutFor(long bytes) {
        return Objects.requireNonNull(stats).cutFor(bytes);
    }

    @Override
    public long indexAfterOldest(long bytes) {
        return Objects.requireNonNull(stats).indexAfterOldest(bytes);
    }

    @Override
    public DiskPlan plan(long snapshotBytes) {
        reservations.survey().expectOwn(snapshotBytes);
        return reservations.survey().plan();
    }

    @Override
    public DiskCapacity capacity() {
        return reservations.survey().capacity();
    }

    /** Publishes the log's usage. Some of its space is kept for {@link FsyncMark}s. */
    private void measured(LogUsage usage) {
        stats = usage;
        reservations.survey().observe(usage.freeBytes());
        reservations.measured(usage.reserved() - MARKS, usage.full() ? 0 : usage.freeBytes());
    }

    /**
     * Returns the log's disk usage, or null while the node belongs to no cluster. The value is
     * refreshed after each write and by {@link #idle}. May be called from any thread.
     */
    public @Nullable LogUsage stats() {
        return stats;
    }

    /**
     * Records in the log that the last batch of writes was fsynced, saves the {@link CommitHint},
     * aborts any running snapshot operation and closes the files.
     */
    @Override
    public void close() {
        try (disk;
                snapshots) {
            if (log != null && !disk.hasFailed() && !isLost() && log.losses().isEmpty()) {
                hint.write();
                log.seal();
            }
        }
    }
}
