package io.raftctl.backup.recover;

import io.raftctl.backup.recover.PlanFile.SurveyedNode;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftctl.storage.files.Directories;
import io.raftctl.storage.files.RestoreRule;
import io.raftctl.storage.files.StartRevision;
import io.raftctl.storage.files.StoppedDirectory;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.DirectoryReset;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.RestoredCluster;
import io.raftd.storage.offline.StartPreview;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies a recovery plan to one surviving data directory of a cluster that has lost its quorum.
 *
 * <p>The plan chooses the surviving node from which a new cluster starts.
 *
 * <p>Each survivor's data moves into a folder of its directory ({@link DirectoryReset}). The chosen
 * survivor then gets the files of the new cluster. After a crash, a second run finishes the work.
 *
 * <p>The directory is locked while this object is open, so its node cannot start.
 */
final class RecoverApply implements AutoCloseable {
    /** The action that a directory needs. The names of these constants appear in JSON output. */
    enum Action {
        /** Create the new cluster from the chosen survivor's directory. */
        FOUND,
        /** Create the new cluster, after an earlier run was interrupted. */
        FINISH,
        /** Only move the old data aside, because another survivor was chosen. */
        LEAVE,
        /** Do nothing, because the plan has already been applied. */
        NOTHING
    }

    private final PlanFile plan;
    private final Path dataDir;
    private final DiskFiles files;
    private final DirectoryReset reset;
    private final ByteMeters meters;
    private @Nullable OfflineReplica replica;
    private Action action = Action.NOTHING;
    private String node;

    private RecoverApply(PlanFile plan, Path dataDir, DiskFiles files, ByteMeters meters) {
        this.plan = plan;
        this.dataDir = dataDir;
        this.files = files;
        this.reset = new DirectoryReset(files, oldFolder(plan));
        this.meters = meters;
        this.node = plan.chosen().id();
    }

    /**
     * Determines the action that a directory needs, without changing anything.
     *
     * @throws DamageException if the chosen survivor's directory was damaged after the survey
     * @throws DirectoryException if the directory is missing, is in use, is not in the plan, or has
     *     changed since the survey
     */
    static RecoverApply open(PlanFile plan, Path directory, ByteMeters meters, boolean readOnly) {
        // Locking creates files, which a mistyped directory must not get.
        if (!Files.exists(directory.resolve(Identity.FILE))
                && !Files.exists(directory.resolve(oldFolder(plan)))) {
            StoppedDirectory.checkIsDataDirectory(directory);
        }
        return StoppedDirectory.translated(directory, () -> {
            Path real = directory.toRealPath();
            RecoverApply recovery = new RecoverApply(
                    plan, real, StoppedDirectory.open(real, meters, readOnly), meters);
            try {
                recovery.inspect();
                return recovery;
            } catch (IOException | RuntimeException e) {
                recovery.close();
                throw e;
            }
        });
    }

    private void inspect() throws IOException {
        if (reset.isUnfinished()) {
            SurveyedNode survivor =
                    survivor(reset.hasMoved() ? movedIdentity() : Identity.read(files));
            action = plan.chooses(survivor) ? Action.FINISH : Action.LEAVE;
            return;
        }
        DirectoryLayout.checkFinished(files.list(""));
        Identity identity = Identity.read(files);
        if (identity == null && reset.hasMoved()) {
            if (plan.chooses(survivor(movedIdentity()))) {
                throw new DirectoryException(
                        ErrorCode.NOT_FOUND,
                        dataDir + " contains no node data; the old data was moved to " + backup(),
                        "move the old data back, then run this command again");
            }
        } else if (identity != null && isApplied(identity)) {
            node = identity.node();
        } else {
            SurveyedNode survivor = survivor(identity);
            replica =
                    checkUnchanged(survivor, OfflineReplica.read(StartPreview.withMostData(files)));
            action = plan.chooses(survivor) ? Action.FOUND : Action.LEAVE;
            if (!files.list(reset.folder()).isEmpty()) {
                throw new DirectoryException(
                        ErrorCode.REFUSED,
                        "cannot move the old data: " + backup() + " exists",
                        "rename it to " + reset.folder() + ".1, then run this command again");
            }
            checkSpace();
        }
    }

    private void checkSpace() throws IOException {
        long needed = reset.bytesToCopy();
        if (needed > files.freeBytes()) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    dataDir + " does not have enough free space for a copy of "
                            + Phrases.size(needed) + " of old data that is on other disks",
                    "free that much space, or copy the directory to a larger disk with"
                            + " cp -aL, and use the copy");
        }
    }

    /** Returns whether the node belongs to the new cluster, or waits to join it. */
    private boolean isApplied(Identity identity) {
        return identity.cluster() == null
                ? plan.survivors().stream()
                        .anyMatch(
                                other -> !plan.chooses(other) && other.id().equals(identity.node()))
                : identity.cluster().toString().equals(plan.clusterId());
    }

    /** Finds the owner of the old data in the plan, and notes its id. */
    private SurveyedNode survivor(@Nullable Identity identity) {
        if (identity == null) {
            throw StoppedDirectory.notDataDirectory(dataDir);
        }
        node = identity.node();
        String cluster = String.valueOf(identity.cluster());
        SurveyedNode survivor = plan.survivors().stream()
                .filter(each -> each.id().equals(identity.node())
                        && each.diskId().equals(identity.disk().toString()))
                .findFirst()
                .orElse(null);
        if (survivor == null || !cluster.equals(plan.parent().clusterId())) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    dataDir + " is not in the plan",
                    List.of("it belongs to " + new ReplicaId(node, identity.disk())
                            + (identity.cluster() == null ? "" : " of cluster " + cluster)),
                    "check --data-dir, or survey this node too and create a new plan");
        }
        return survivor;
    }

    private @Nullable Identity movedIdentity() throws IOException {
        try (DiskFiles moved = DiskFiles.openToRead(backup())) {
            return Identity.read(moved);
        }
    }

    /**
     * Checks that the directory still matches its survey. If the log has grown since the survey,
     * the old cluster may still have a quorum.
     */
    private OfflineReplica checkUnchanged(SurveyedNode survivor, OfflineReplica found) {
        SnapshotPoint end = found.end();
        long index = end == null ? 0 : end.index();
        long term = end == null ? 0 : end.term();
        Instant time = end == null ? null : Instant.ofEpochMilli(end.wallTimeMs());
        if (index != survivor.lastIndex()
                || term != survivor.lastTerm()
                || !Objects.equals(time, survivor.lastTime())) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    dataDir + " has changed since the survey",
                    List.of(
                            "its log ended at "
                                    + describe(survivor.lastIndex(), survivor.lastTerm()),
                            "now it ends at " + describe(index, term)),
                    "repeat the survey, and create a new plan");
        }
        if (plan.chooses(survivor) && !survivor.damaged() && !found.damage().isEmpty()) {
            throw new DamageException(
                    dataDir + " was damaged after the survey",
                    List.of(found.damage().getFirst().toString()),
                    "repeat the survey, and create a new plan");
        }
        return found;
    }

    private static String describe(long index, long term) {
        return "index " + index + ", term " + term;
    }

    private static String oldFolder(PlanFile plan) {
        return DirectoryLayout.OLD + plan.parent().clusterId().substring(0, 8);
    }

    Action action() {
        return action;
    }

    /** Returns the id of the node that owns the directory. */
    String node() {
        return node;
    }

    /** Returns the directory with symbolic links resolved. */
    Path directory() {
        return dataDir;
    }

    /** Returns the folder in which the old data is kept. */
    Path backup() {
        return dataDir.resolve(reset.folder());
    }

    /**
     * Performs the action durably. A log that cannot be replayed leaves the directory unchanged.
     */
    void execute() {
        StoppedDirectory.translated(dataDir, () -> {
            replace(action == Action.FOUND ? replayed(StartPreview.withMostData(files)) : null);
            return action;
        });
    }

    private void replace(@Nullable StateMachine replayed) {
        try {
            reset.begin();
            if (action != Action.LEAVE) {
                create(replayed == null ? replayMoved() : replayed);
            }
            Directories.giveToOwner(dataDir);
            reset.finish();
        } catch (IOException e) {
            throw stopped(FileProblem.reason(dataDir, e));
        } catch (StorageFailure e) {
            throw stopped(e.advice().problem());
        }
    }

    private DirectoryException stopped(String cause) {
        return new DirectoryException(
                ErrorCode.FAILED,
                "the recovery of " + dataDir + " did not finish; no old data was lost",
                List.of(cause),
                "fix the cause, and run this command again");
    }

    private StateMachine replayMoved() throws IOException {
        try (DiskFiles moved = StoppedDirectory.openToRead(backup(), meters)) {
            DataFiles old = StartPreview.withMostData(moved);
            replica = checkUnchanged(plan.chosenSurvivor(), OfflineReplica.read(old));
            return replayed(old);
        }
    }

    private void create(StateMachine machine) throws IOException {
        ReplicaId self = new ReplicaId(node, UUID.randomUUID());
        RestoredCluster restored = new RestoredCluster(
                self,
                plan.chosen().address(),
                UUID.fromString(plan.clusterId()),
                UUID.fromString(plan.parent().clusterId()),
                Objects.requireNonNull(Objects.requireNonNull(replica).end()));
        restored.write(files, machine.view(), UUID::randomUUID);
    }

    private StateMachine replayed(DataFiles old) {
        try {
            OfflineReplica found = Objects.requireNonNull(replica);
            KeyValueStore state = (KeyValueStore) found.replay(old, new KeyValueStore());
            long saved = ((StoreReader) state.query(StoreReader.QUERY)).revision();
            long savedAtMs = Objects.requireNonNull(found.end()).wallTimeMs();
            long nowMs = System.currentTimeMillis();
            long start = StartRevision.of(saved, savedAtMs, null, nowMs);
            return state.forNewCluster(start - saved, RestoreRule.ofNewCluster(nowMs - savedAtMs));
        } catch (IllegalStateException e) {
            throw new DamageException(
                    "cannot replay the log in " + dataDir,
                    List.of(String.valueOf(e.getMessage())),
                    List.of(Step.of("create a new plan without this node, or use")
                            .command("snapshot", "restore", "FILE")));
        }
    }

    @Override
    public void close() {
        StoppedDirectory.translated(dataDir, () -> {
            files.close();
            return dataDir;
        });
    }
}
