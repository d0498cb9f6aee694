package io.raftd.storage;

import io.raftd.node.port.StorageFailure;
import io.raftd.quorum.Voters;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.Defect.Kind;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.CommitHint;
import io.raftd.storage.log.LogRecovery;
import io.raftd.storage.snapshot.SnapshotScan;
import io.raftd.storage.snapshot.StoredSnapshot;
import io.raftd.text.Advice;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The steps by which a replica gives up a damaged log, to fetch it again from its cluster. A node
 * takes them as it starts, and {@code raftctl log rebuild} while the node is stopped.
 *
 * <p>Until a leader has shown that the cluster has the data, the damaged files may hold the only
 * copy of a write. So they move to {@link DirectoryLayout#DAMAGED}, where a recovery finds them.
 */
public final class LogReplacement {
    /** The advice given when no other node can supply the lost data. */
    private static final List<Step> RECOVER = List.of(
            Step.run("recover", "survey", StorageFailure.DATA_DIR),
            Step.note("or, from a backup:").command("snapshot", "restore", "FILE"));

    /** The advice for a log whose lost part may have added voters. */
    static final Step REBUILD_IF_GROWN = Step.of(
                    "if the cluster has more voters than this log shows, rebuild the log from one"
                            + " of them:")
            .command("log", "rebuild", StorageFailure.DATA_DIR, "-e", "HOST:PORT");

    private LogReplacement() {}

    /**
     * Works like {@link #alone} for the last configuration that a damaged log still shows. The
     * cluster may have grown since, and a recovery would then found a second one.
     */
    public static @Nullable Advice seemsAlone(@Nullable Configuration readable, ReplicaId self) {
        Advice alone = alone(readable, self);
        return alone == null
                ? null
                : new Advice(
                        alone.problem() + ", unless the damaged part of the log contains a"
                                + " membership change",
                        List.of(
                                REBUILD_IF_GROWN,
                                Step.manual(
                                                ManualAction.RECOVER,
                                                "only if the cluster has no more voters than"
                                                        + " this log shows:")
                                        .command(RECOVER.get(0).arguments())
                                        .otherwise(),
                                RECOVER.get(1)));
    }

    /**
     * Returns null if the voters other than {@code self} form a quorum, and the problem otherwise.
     * A replica does not vote while it rebuilds its log, so the other voters must be able to elect
     * a leader on their own.
     */
    static @Nullable Advice alone(@Nullable Configuration c, ReplicaId self) {
        if (c == null) {
            return null;
        }
        @Nullable Advice now = alone(c.current(), self);
        return now != null || c.old() == null ? now : alone(c.old(), self);
    }

    private static @Nullable Advice alone(Group group, ReplicaId self) {
        int voters = group.voters().size();
        int needed = Voters.majority(voters);
        int others = (int)
                group.voters().stream().filter(m -> !m.replica().equals(self)).count();
        if (others == voters || others >= needed) {
            return null;
        }
        String problem = others == 0
                ? "this node is the only voter, so no other node can supply the log"
                : "this node cannot vote while its log is being rebuilt, so only " + others + " of "
                        + voters + " voters would be left, but " + needed
                        + " are needed for a quorum";
        return new Advice(problem, RECOVER);
    }

    /** Returns the files of the log, newest first. */
    public static List<String> segments(FailStopFiles disk) {
        List<String> files = new ArrayList<>();
        for (String name : disk.list(DirectoryLayout.LOG)) {
            files.add(0, DirectoryLayout.LOG + "/" + name);
        }
        return files;
    }

    /** Gives up the log and the snapshots, as a leader has allowed. See {@link #giveUp}. */
    static void giveUpAll(FailStopFiles disk) {
        giveUp(disk, segmentsAndSnapshots(disk), true);
    }

    private static List<String> segmentsAndSnapshots(FailStopFiles disk) {
        List<String> files = segments(disk);
        disk.list(DirectoryLayout.SNAPSHOTS)
                .forEach(name -> files.add(DirectoryLayout.SNAPSHOTS + "/" + name));
        return files;
    }

    /**
     * Moves files of a replica that is marked as rebuilding to {@link DirectoryLayout#DAMAGED}.
     *
     * @param hasLeader whether the cluster works without them, so that they may be deleted if the
     *     disk is too full for the move
     */
    public static void giveUp(FailStopFiles disk, List<String> files, boolean hasLeader) {
        try {
            disk.keepAside(files);
        } catch (StorageFailure notMoved) {
            if (!hasLeader || !notMoved.isFull()) {
                throw notMoved;
            }
            segmentsAndSnapshots(disk).stream()
                    .filter(files::contains)
                    .forEach(file -> delete(disk, file));
        }
    }

    /** Moves files to {@link DirectoryLayout#DAMAGED}, or deletes them if the disk is too full. */
    static void setAside(FailStopFiles disk, List<String> files) {
        try {
            disk.setAside(files);
        } catch (StorageFailure notMoved) {
            if (!notMoved.isFull()) {
                throw notMoved;
            }
            files.forEach(file -> delete(disk, file));
        }
    }

    static void delete(FailStopFiles disk, String file) {
        disk.delete(file);
        disk.fsyncDirectory(file.substring(0, file.indexOf('/')));
    }

    /**
     * Returns the newest intact snapshot, or null if there is none. Gives up any newer snapshots
     * that are damaged, so call this only for a replica that is already marked as rebuilding.
     */
    static @Nullable Snapshot newestIntact(FailStopFiles disk, UUID cluster, List<String> notes) {
        SnapshotScan scan = new SnapshotScan(disk, cluster);
        List<String> files = SnapshotScan.files(disk.list(DirectoryLayout.SNAPSHOTS));
        for (int i = files.size() - 1; i >= 0; i--) {
            StoredSnapshot stored = scan.read(files.get(i));
            Defect defect = stored.defect();
            if (defect == null) {
                return stored.snapshot();
            }
            if (defect.kind() == Kind.FOREIGN) {
                throw defect.failure();
            }
            notes.add(defect + "; moved to " + DirectoryLayout.DAMAGED);
            giveUp(disk, List.of(stored.file()), false);
        }
        return null;
    }

    /**
     * Reads the log of a replica that is marked as rebuilding. If the log is damaged or its start
     * is missing, gives up the log and returns null. That is safe, because a replica that is marked
     * as rebuilding does not vote until it has fetched the missing entries.
     */
    static @Nullable LogRecovery usable(
            FailStopFiles disk,
            UUID cluster,
            @Nullable SnapshotPoint snapshot,
            CommitHint hint,
            List<String> notes) {
        try {
            return LogRecovery.read(disk, cluster, snapshot, hint);
        } catch (StorageFailure damage) {
            if (damage.kind() != StorageFailure.Kind.CORRUPT) {
                throw damage;
            }
        }
        List<String> files = segments(disk);
        String note = DirectoryLayout.LOG + ": started a new log";
        if (!files.isEmpty()) {
            giveUp(disk, files, false);
            note += "; moved " + String.join(", ", files) + " to " + DirectoryLayout.DAMAGED;
        }
        notes.add(note);
        return null;
    }
}
