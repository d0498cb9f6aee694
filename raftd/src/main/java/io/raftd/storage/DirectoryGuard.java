package io.raftd.storage;

import static io.raftd.storage.DataDirectory.ROOT;

import io.raftd.node.port.FileCheck;
import io.raftd.node.port.FileCheck.Verdict;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.KnownFile;
import io.raftd.storage.log.CoveredGap;
import io.raftd.storage.log.SegmentedLog;
import io.raftd.storage.snapshot.SnapshotDirectory;
import io.raftd.text.Advice;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the data directory of a running member for files that another program has deleted,
 * replaced or truncated, or that the disk has damaged. On request, it rewrites three things from
 * memory: the log, the hard state (term and vote), and the <i>identity file</i>, which says which
 * node and cluster the directory belongs to.
 *
 * <p>If the directory itself or its identity file is gone, the node cannot know who else uses that
 * path. The guard then <i>fences</i> the directory: every attempt to change a file is refused,
 * until a later check finds the directory and its identity file in place again.
 */
final class DirectoryGuard {
    /**
     * Matches the file name of a log segment, and the names that programs such as logrotate derive
     * from it by adding a suffix.
     */
    private static final Pattern LIKE_A_SEGMENT = Pattern.compile("\\d{20}.*");

    private final DataFiles files;
    private final FailStopFiles disk;
    private final IdentityFile identity;
    private final SnapshotDirectory snapshots;
    private final KnownFile root;

    /**
     * The names of the segment files that the log had before it was rewritten. The rewritten log
     * may no longer use some of these files. But they may have the only copy of the entries between
     * the snapshot and the log's new start, so they are deleted only once a new snapshot covers
     * those entries.
     */
    private final Set<String> stranded = new HashSet<>();

    private volatile boolean directoryLost;
    private boolean identityDamaged;

    /** Whether the identity file was rewritten and has not been read back successfully since. */
    private boolean identityRewritten;

    /**
     * Creates a guard. {@code files} and {@code disk} give access to the same data directory, and
     * differ in how they fail: {@code files} throws IOExceptions, and {@code disk} throws unchecked
     * {@link StorageFailure}s.
     */
    DirectoryGuard(
            DataFiles files,
            FailStopFiles disk,
            IdentityFile identity,
            SnapshotDirectory snapshots) {
        this.files = files;
        this.disk = disk;
        this.identity = identity;
        this.snapshots = snapshots;
        root = KnownFile.of(ROOT, disk.stat(ROOT));
    }

    /**
     * Returns whether the last check has fenced the directory, because it or its identity file is
     * gone or inaccessible. Any thread may call this.
     */
    boolean isDirectoryLost() {
        return directoryLost;
    }

    FileCheck check(HardStateFile hardState, SegmentedLog log) {
        try {
            FileCheck directory = checkDirectory();
            return directory == null ? checkContent(hardState, log) : directory;
        } catch (StorageFailure failure) {
            if (failure.getCause() instanceof AccessDeniedException) {
                return fenced(Verdict.ACCESS_DENIED, failure.advice().problem());
            }
            if (failure.isFull()) {
                // A folder is missing. The rewrite finds the disk full too, and reports that.
                return new FileCheck(Verdict.NEEDS_REWRITE, failure.advice().problem());
            }
            throw failure;
        }
    }

    private FileCheck checkContent(HardStateFile hardState, SegmentedLog log) {
        createMissingDirectories();
        disk.checkAccess();
        List<String> losses = new ArrayList<>(log.losses());
        Optional.ofNullable(hardState.loss()).ifPresent(losses::add);
        Verdict verdict = losses.isEmpty() ? Verdict.NEEDS_SNAPSHOT : Verdict.NEEDS_REWRITE;
        boolean covered = log.firstIndex() <= snapshots.newestIndex() + 1;
        SnapshotDirectory.Loss snapshot = snapshots.loss(disk);
        if (snapshot != null) {
            losses.add(snapshot.text());
        }
        return losses.isEmpty() && covered
                ? new FileCheck(Verdict.INTACT, losses, null, removeOthers(log))
                : new FileCheck(
                        verdict, losses, snapshot == null ? null : snapshot.snapshot(), List.of());
    }

    /**
     * Checks the data directory itself and its identity file. Returns what is wrong, or null if
     * both are intact. The method fences the directory if the directory or the identity file is
     * gone or replaced, or if that file is still unreadable after a rewrite. Otherwise it lifts any
     * earlier fence.
     */
    private @Nullable FileCheck checkDirectory() {
        DataFiles.Stat found = disk.stat(ROOT);
        if (found == null || !found.id().equals(root.id())) {
            return files.hasWhereverItIs(Identity.FILE)
                    ? fenced(Verdict.DIRECTORY_MOVED, "the data directory was moved or unmounted")
                    : fenced(Verdict.DIRECTORY_LOST, "the data directory was deleted");
        }
        FileCheck damage = null;
        try {
            String loss = identity.loss(disk);
            if (loss != null) {
                return fenced(Verdict.DIRECTORY_LOST, loss);
            }
            identityRewritten = false;
        } catch (StorageFailure unreadable) {
            if (unreadable.getCause() instanceof AccessDeniedException
                    || unreadable.getCause() instanceof NoSuchFileException) {
                throw unreadable;
            }
            if (identityRewritten) {
                // Even the rewritten identity file cannot be read. Fence the directory, so that the
                // node does not go on to replace its log with files that this disk cannot read
                // back.
                return fenced(Verdict.DIRECTORY_LOST, unreadable.advice().problem());
            }
            disk.checkAccess();
            damage = new FileCheck(Verdict.NEEDS_REWRITE, unreadable.advice().problem());
        }
        identityDamaged = damage != null;
        directoryLost = false;
        files.fence(false);
        return damage;
    }

    private FileCheck fenced(Verdict verdict, String loss) {
        directoryLost = true;
        files.fence(true);
        return new FileCheck(verdict, loss);
    }

    private void createMissingDirectories() {
        List<String> names = disk.list(ROOT);
        for (String directory : List.of(DirectoryLayout.LOG, DirectoryLayout.SNAPSHOTS)) {
            if (!names.contains(directory)) {
                disk.createDirectory(directory);
                disk.fsyncDirectory(ROOT);
            }
        }
    }

    /**
     * Removes the files from the log's directory that are named like log segments but are not part
     * of the log. The node's own old segments and temporary files are deleted. Any other such file
     * comes from another program, and is moved to {@code damaged/} in the data directory. Returns
     * the names of those other programs' files.
     */
    private List<String> removeOthers(SegmentedLog log) {
        Set<String> segments = Set.copyOf(log.files());
        List<String> strays = new ArrayList<>();
        for (String name : disk.list(DirectoryLayout.LOG)) {
            String file = DirectoryLayout.LOG + "/" + name;
            if (segments.contains(file) || !LIKE_A_SEGMENT.matcher(name).matches()) {
                continue;
            }
            if (stranded.contains(file) || name.endsWith(SegmentedLog.TEMP_SUFFIX)) {
                LogReplacement.delete(disk, file);
            } else {
                strays.add(file);
            }
        }
        if (!stranded.isEmpty()) {
            disk.fsyncDirectory(DirectoryLayout.LOG);
            CoveredGap.forget(disk);
        }
        stranded.clear();
        if (!strays.isEmpty()) {
            LogReplacement.setAside(disk, strays);
        }
        return strays;
    }

    /**
     * Rewrites lost or damaged files from memory. If the identity file is damaged, this call
     * rewrites only that file. Otherwise it rewrites the hard state if that is lost, and the lost
     * segments of the log. Returns the index of the log's first entry afterwards, or 0 if the disk
     * is full. This implements {@link io.raftd.node.port.StorageRepair#rewrite}.
     *
     * @param tail the newest entries that the log had stored, as far as the node still has them in
     *     memory
     * @param neededFrom the index of the first entry that the node has yet to apply
     */
    long rewrite(HardStateFile hardState, SegmentedLog log, LogTail tail, long neededFrom) {
        try {
            createMissingDirectories();
            return rewriteFiles(hardState, log, tail, neededFrom);
        } catch (StorageFailure failure) {
            if (!failure.isFull()) {
                throw failure;
            }
            return 0;
        }
    }

    private long rewriteFiles(
            HardStateFile hardState, SegmentedLog log, LogTail tail, long neededFrom) {
        if (identityDamaged) {
            identityRewritten = identity.rewrite(disk);
            return identityRewritten ? log.firstIndex() : 0;
        }
        stranded.addAll(log.files());
        boolean fits =
                (hardState.loss() == null || hardState.replace()) && log.rewrite(tail, neededFrom);
        if (fits) {
            CoveredGap.expect(disk);
        }
        return fits ? log.firstIndex() : 0;
    }

    /**
     * Gives up a log that has lost entries before the node applied them, and returns the failure
     * with which the node must stop. This implements
     * {@link io.raftd.node.port.StorageRepair#abandonLog}.
     *
     * <p>If the other voters can elect a leader without this node, the method records in the
     * identity file that the node has no log. The next start then fetches the entries from the
     * leader. Otherwise it changes no file, and the failure reports the data as corrupt.
     *
     * @param loss says which files were lost and how, for the message to the operator
     */
    StorageFailure abandonLog(Configuration configuration, String loss) {
        String problem = loss + "; this node has lost entries that it had not applied yet";
        Advice alone = LogReplacement.alone(
                configuration,
                new ReplicaId(identity.get().node(), identity.get().disk()));
        if (alone != null) {
            return new StorageFailure(
                    StorageFailure.Kind.CORRUPT, new Advice(problem, alone.steps()), null);
        }
        identity.change(disk, Identity::withoutLog);
        return new StorageFailure(
                StorageFailure.Kind.FAILED,
                problem,
                "start the node again, so that it fetches the lost entries from the leader");
    }
}
