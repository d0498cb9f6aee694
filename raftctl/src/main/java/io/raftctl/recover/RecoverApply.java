package io.raftctl.recover;

import io.raftctl.offline.DamageException;
import io.raftctl.offline.Directories;
import io.raftctl.offline.DirectoryException;
import io.raftctl.offline.StoppedDirectory;
import io.raftctl.recover.Survivor.Position;
import io.raftd.files.AtomicFile;
import io.raftd.files.ByteMeters;
import io.raftd.kv.KeyValueStore;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.RestoredCluster;
import io.raftd.storage.offline.StartPreview;
import io.raftd.text.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a recovery plan to one surviving data directory of a cluster that has lost its quorum.
 *
 * <p>The plan chooses the surviving node from which a new cluster starts.
 *
 * <p>For the chosen survivor, this class creates the new cluster's directory next to the old
 * directory. It then moves the old directory to a backup path and puts the new directory in its
 * place. For any other survivor, only the move to the backup path happens. No old data is deleted.
 * If the command crashes, a second run continues from the state that it finds:
 *
 * <pre>
 *   DIR            DIR.new-1f6e0c4d    DIR.parent-7c9e6679    a second run
 *   old data       -                   -                      does all steps
 *   old data       incomplete          -                      starts over
 *   -              new cluster         old data               does the last move
 *   new cluster    -                   old data               changes nothing
 * </pre>
 *
 * <p>The directory is locked while this object is open, so its node cannot start.
 */
final class RecoverApply implements AutoCloseable {
    /**
     * A surviving node as its survey described it. A survey is the summary of a data directory that
     * {@code raftctl recover survey} prints.
     *
     * @param last the last usable entry at the time of the survey
     * @param damaged whether the survey already found damage
     */
    record SurveyedNode(String node, String disk, Position last, boolean damaged) {}

    /**
     * The instructions of a plan, which are the same on all hosts.
     *
     * @param parent the id of the cluster that has lost its quorum
     * @param cluster the id of the new cluster
     * @param chosen the only voter of the new cluster
     * @param address the address of that voter
     * @param others the other surveyed nodes
     */
    record Instructions(
            String parent,
            String cluster,
            SurveyedNode chosen,
            String address,
            List<SurveyedNode> others) {
        @Nullable
        SurveyedNode survivor(Identity identity) {
            return Stream.concat(Stream.of(chosen), others.stream())
                    .filter(survivor -> survivor.node.equals(identity.node())
                            && survivor.disk.equals(identity.disk().toString()))
                    .findFirst()
                    .orElse(null);
        }
    }

    /** The action that a directory needs. The names of these constants appear in JSON output. */
    enum Action {
        /** Create the new cluster from the chosen survivor's directory. */
        FOUND,
        /**
         * Move the new cluster's directory into place. An earlier run built that directory, but was
         * interrupted before this last move.
         */
        FINISH,
        /** Rename this directory as a backup, because another survivor was chosen. */
        LEAVE,
        /** Do nothing, because the plan has already been applied. */
        NOTHING
    }

    private final Instructions instructions;
    private final Path dataDir;
    private final Path staging;
    private final Path backup;
    private @Nullable DataFiles files;
    private @Nullable OfflineReplica replica;
    private Action action = Action.NOTHING;
    private String node;

    private RecoverApply(Instructions instructions, Path dataDir) {
        this.instructions = instructions;
        this.dataDir = dataDir;
        this.staging = Directories.sibling(dataDir, ".new-" + instructions.cluster.substring(0, 8));
        this.backup =
                Directories.sibling(dataDir, ".parent-" + instructions.parent.substring(0, 8));
        this.node = instructions.chosen.node;
    }

    /**
     * Determines the action that a directory needs, without changing anything.
     *
     * @throws DamageException if the chosen survivor's directory was damaged after the survey
     * @throws DirectoryException if the directory is missing, is in use, is not in the plan, or has
     *     changed since the survey
     */
    static RecoverApply open(Instructions instructions, Path directory, ByteMeters meters) {
        return StoppedDirectory.translated(directory, () -> {
            RecoverApply recovery = new RecoverApply(instructions, Directories.realPath(directory));
            try {
                recovery.inspect(meters);
                return recovery;
            } catch (IOException | RuntimeException e) {
                recovery.close();
                throw e;
            }
        });
    }

    private void inspect(ByteMeters meters) throws IOException {
        if (!Directories.isOccupied(dataDir)) {
            inspectSiblings();
            return;
        }
        files = StoppedDirectory.openToRead(dataDir, meters);
        Identity identity = Identity.read(files);
        if (identity == null) {
            throw StoppedDirectory.notDataDirectory(dataDir);
        }
        node = identity.node();
        String cluster = String.valueOf(identity.cluster());
        boolean waitsToJoin = identity.cluster() == null
                && instructions.others.stream().anyMatch(other -> other.node.equals(node));
        if (cluster.equals(instructions.cluster) || waitsToJoin) {
            return;
        }
        SurveyedNode survivor = instructions.survivor(identity);
        if (survivor == null || !cluster.equals(instructions.parent)) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    dataDir + " is not in the plan",
                    List.of("it belongs to " + new ReplicaId(node, identity.disk())
                            + (identity.cluster() == null ? "" : " of cluster " + cluster)),
                    "check --data-dir, or survey this node too and plan again");
        }
        files = StartPreview.of(files);
        replica = checkUnchanged(survivor, OfflineReplica.read(files));
        action = survivor.equals(instructions.chosen) ? Action.FOUND : Action.LEAVE;
        if (Directories.isOccupied(backup)) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    "cannot move the old data: " + backup + " exists",
                    "rename it, then run this command again");
        }
    }

    /**
     * Handles a missing data directory. An earlier run may have moved it to the backup path. In
     * that case, the chosen survivor still needs {@link Action#FINISH}, and any other survivor is
     * done.
     */
    private void inspectSiblings() {
        Identity old = identity(backup);
        SurveyedNode survivor = old == null ? null : instructions.survivor(old);
        if (survivor == null) {
            throw StoppedDirectory.notDataDirectory(dataDir);
        }
        node = survivor.node;
        if (survivor.equals(instructions.chosen)) {
            Identity staged = identity(staging);
            if (staged == null || !instructions.cluster.equals(String.valueOf(staged.cluster()))) {
                throw new DirectoryException(
                        ErrorCode.NOT_FOUND,
                        dataDir + " is missing or empty; its old data is in " + backup,
                        "move the old data back, then run this command again");
            }
            action = Action.FINISH;
        }
    }

    private static @Nullable Identity identity(Path directory) {
        if (!Files.isDirectory(directory)) {
            return null;
        }
        Optional<Identity> identity = StoppedDirectory.translated(directory, () -> {
            try (DiskFiles files = DiskFiles.openToRead(directory)) {
                return Optional.ofNullable(Identity.read(files));
            }
        });
        return identity.orElse(null);
    }

    /**
     * Checks that the directory still matches its survey. If the log has grown since the survey,
     * the old cluster may still have a quorum.
     */
    private OfflineReplica checkUnchanged(SurveyedNode survivor, OfflineReplica found) {
        Position now = Survivor.position(found.end());
        if (!now.equals(survivor.last)) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    dataDir + " has changed since the survey",
                    List.of(
                            "its log ended at " + describe(survivor.last),
                            "now it ends at " + describe(now)),
                    "survey and plan again");
        }
        if (survivor.equals(instructions.chosen)
                && !survivor.damaged
                && !found.damage().isEmpty()) {
            throw new DamageException(
                    dataDir + " was damaged after the survey",
                    List.of(found.damage().get(0).toString()),
                    "survey and plan again");
        }
        return found;
    }

    private static String describe(Position last) {
        return "index " + last.index() + ", term " + last.term();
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

    /** Returns the path at which the old directory is kept. */
    Path backup() {
        return backup;
    }

    /**
     * Performs the action durably. A failure before the first move leaves the directory unchanged.
     */
    void execute() {
        StoppedDirectory.translated(dataDir, () -> {
            switch (action) {
                case FOUND -> {
                    Directories.checkMovable(dataDir);
                    create();
                }
                case FINISH -> AtomicFile.move(staging, dataDir);
                case LEAVE -> {
                    Directories.checkMovable(dataDir);
                    AtomicFile.move(dataDir, backup);
                }
                case NOTHING -> {}
            }
            return action;
        });
    }

    /**
     * Creates the new directory and moves it into place. The new directory stays locked during this
     * work, so that a concurrent run cannot use it.
     */
    private void create() throws IOException {
        try (DiskFiles into = DiskFiles.open(staging, nanos -> {})) {
            try {
                for (String left : RestoredCluster.contents(into)) {
                    Directories.remove(staging.resolve(left));
                }
                create(into);
                Directories.copyOwnership(dataDir, staging);
                AtomicFile.move(dataDir, backup);
            } catch (IOException | RuntimeException e) {
                if (Directories.isOccupied(dataDir)) {
                    Directories.remove(staging);
                }
                throw e;
            }
            AtomicFile.move(staging, dataDir);
        }
    }

    private void create(DiskFiles into) throws IOException {
        OfflineReplica old = Objects.requireNonNull(replica);
        StateMachine machine = ((KeyValueStore) replayed(old)).forNewCluster();
        ReplicaId self = new ReplicaId(node, UUID.randomUUID());
        RestoredCluster restored = new RestoredCluster(
                self,
                instructions.address,
                UUID.fromString(instructions.cluster),
                UUID.fromString(instructions.parent),
                Objects.requireNonNull(old.end()));
        restored.write(into, machine.view(), UUID::randomUUID);
    }

    private StateMachine replayed(OfflineReplica old) {
        try {
            return old.replay(Objects.requireNonNull(files), new KeyValueStore());
        } catch (IllegalStateException e) {
            throw new DamageException(
                    "cannot replay the log in " + dataDir,
                    List.of(String.valueOf(e.getMessage())),
                    List.of(Step.of("plan again without this node, or use")
                            .command("snapshot", "restore", "FILE")));
        }
    }

    @Override
    public void close() {
        DataFiles open = files;
        if (open != null) {
            StoppedDirectory.translated(dataDir, () -> {
                open.close();
                return dataDir;
            });
        }
    }
}
