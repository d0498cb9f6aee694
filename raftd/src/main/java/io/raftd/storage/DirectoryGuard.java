package io.raftd.storage;

import static io.raftd.storage.DataDirectory.ROOT;

import io.raftd.node.port.FileCheck;
import io.raftd.node.port.FileCheck.Verdict;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.DamagedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.KnownFile;
import io.raftd.storage.log.CoveredGap;
import io.raftd.storage.log.SegmentedLog;
import io.raftd.storage.snapshot.SnapshotDirectory;
import io.raftd.text.Advice;
import java.io.IOException;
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
 * Finds the files of a running member that another program has deleted, replaced or cut, or that
 * the disk has damaged, and writes the identity, the log and the hard state anew.
 */
final class DirectoryGuard {
    /** The names that programs such as logrotate give to a segment or its copy. */
    private static final Pattern LIKE_A_SEGMENT = Pattern.compile("\\d{20}.*");

    private final DataFiles files;
    private final FailStopFiles disk;
    private final IdentityFile identity;
    private final SnapshotDirectory snapshots;
    private final KnownFile root;

    /** The files of the log before it was rewritten. They stay until a snapshot covers any gap. */
    private final Set<String> stranded = new HashSet<>();

    private volatile boolean directoryLost;
    private boolean identityDamaged;

    /** Whether the identity has not been read since it was written anew. */
    private boolean identityRewritten;

    /** {@code disk} wraps {@code files}. */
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

    /** Returns what the last check has found. Any thread may call this. */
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
     * Says what is wrong with the directory or its identity, or returns null. Sets the fence
     * accordingly.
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
                // A disk that cannot read a new file must not get the log rewritten.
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
     * Deletes the node's own leftovers beside the log. Sets aside and returns those of other
     * programs.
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
            disk.call("move files to", DirectoryLayout.DAMAGED, () -> setAside(strays));
        }
        return strays;
    }

    /** Moves copies of segments away, or deletes them if the disk is full. */
    private List<String> setAside(List<String> strays) throws IOException {
        try {
            DamagedFiles.setAside(files, strays);
        } catch (DataFiles.NoSpaceException notMoved) {
            strays.forEach(file -> LogReplacement.delete(disk, file));
        }
        return strays;
    }

    /** See {@link io.raftd.node.port.Storage#rewrite}. */
    long rewrite(HardStateFile hardState, SegmentedLog log, LogTail tail, long neededFrom) {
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

    /** See {@link io.raftd.node.port.Storage#abandonLog}. */
    StorageFailure abandonLog(Configuration configuration, String loss) {
        String problem = loss + ", with entries that this node had not applied yet";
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
                "start the node again, so that it fetches them from the leader");
    }
}
