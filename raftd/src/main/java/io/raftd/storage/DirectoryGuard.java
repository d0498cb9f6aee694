package io.raftd.storage;

import static io.raftd.storage.DataDirectory.ROOT;

import io.raftd.files.FileProblem;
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
 * Finds the files of a running member that another program has deleted, replaced or cut, and writes
 * the log and the hard state anew.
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
        String gone = checkDirectory();
        if (gone != null) {
            return new FileCheck(Verdict.DIRECTORY_LOST, List.of(gone), null, List.of());
        }
        createMissingDirectories();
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
     * Says why the directory is no longer this node's, or returns null. Sets the fence accordingly.
     */
    @Nullable
    String checkDirectory() {
        String loss = disk.call("read", Identity.FILE, () -> Optional.ofNullable(directoryLoss()))
                .orElse(null);
        directoryLost = loss != null;
        files.fence(directoryLost);
        return loss;
    }

    private @Nullable String directoryLoss() throws IOException {
        try {
            DataFiles.Stat found = files.stat(ROOT);
            if (found == null || !found.id().equals(root.id())) {
                return "the data directory was "
                        + (found == null ? "deleted or moved" : "replaced or unmounted");
            }
            return identity.loss(files);
        } catch (NoSuchFileException | AccessDeniedException e) {
            return Identity.FILE + " cannot be read: " + FileProblem.reason(e);
        }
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
