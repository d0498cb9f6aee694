package io.raftd.storage;

import io.raftd.node.StorageFailure;
import io.raftd.raft.Configuration;
import io.raftd.raft.Configuration.Half;
import io.raftd.raft.HardState;
import io.raftd.raft.ReplicaId;
import io.raftd.raft.Snapshot;
import io.raftd.raft.SnapshotPoint;
import io.raftd.storage.DataDirectory.Inspected;
import io.raftd.storage.Defect.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A plan to delete the damaged log of a stopped node, so that the node fetches the log again from
 * its cluster. The node keeps its identity, its term and vote, and its intact snapshots.
 *
 * @param reason the explanation of the verdict; empty for READY
 * @param node the node id, or null if the identity is missing or invalid
 * @param damage the defects that prevent the node from starting
 * @param dropped the files to delete, in order
 * @param basis the newest intact snapshot, or null. The new log starts right after this snapshot,
 *     or at index 1 if there is no snapshot.
 */
public record LogRebuild(
        Verdict verdict,
        String reason,
        @Nullable String node,
        List<Defect> damage,
        List<String> dropped,
        @Nullable Snapshot basis) {
    /** The advice given when no other node can supply the lost data. */
    private static final String RECOVER = "raftctl recover survey --data-dir DIR; or,"
            + " from a backup: raftctl snapshot restore FILE";

    private static final String REPLACE =
            "; next: " + Defect.REPLACE + "; " + Defect.WITHOUT_QUORUM;

    /** Says whether the rebuild may run. */
    public enum Verdict {
        READY,
        /** A rebuild is already in progress, and continues when the node starts. */
        UNCHANGED,
        /** The rebuild is unnecessary, or no other node could supply the log. */
        REFUSED,
        /** The identity or the hard state is damaged. Neither can be fetched from another node. */
        TOO_MUCH_LOST
    }

    /** Plans a rebuild and changes nothing. Throws StorageFailure if the disk is unreadable. */
    public static LogRebuild find(Files files) {
        LogDiagnosis diagnosis = new LogDiagnosis();
        Inspected found = DataDirectory.inspect(files, diagnosis);
        List<Defect> damage = diagnosis.refusals();
        Snapshot basis = null;
        List<String> damagedSnapshots = new ArrayList<>();
        for (StoredSnapshot stored : found.snapshots()) {
            if (stored.snapshot() == null) {
                damagedSnapshots.add(stored.file());
            } else {
                basis = stored.snapshot();
                diagnosis.configuration(
                        basis.point().configurationIndex(), basis.point().configuration());
            }
        }
        Identity identity = found.identity();
        FailStopFiles disk = new FailStopFiles(files);
        List<String> dropped = new ArrayList<>(segments(disk));
        dropped.addAll(damagedSnapshots);
        Verdict verdict = Verdict.READY;
        String reason = lost(identity, found.hardState(), diagnosis);
        if (reason != null) {
            verdict = Verdict.TOO_MUCH_LOST;
        } else if (identity != null && identity.rebuilding()) {
            verdict = Verdict.UNCHANGED;
            reason = "the log is already being rebuilt; start the node";
        } else {
            reason = identity == null ? null : refusal(identity, damage, diagnosis);
            verdict = reason == null ? Verdict.READY : Verdict.REFUSED;
        }
        return new LogRebuild(
                verdict,
                reason == null ? "" : reason,
                identity == null ? null : identity.node(),
                damage,
                List.copyOf(dropped),
                basis);
    }

    /** Describes damage that a rebuild cannot repair, or returns null if there is none. */
    private static @Nullable String lost(
            @Nullable Identity identity, @Nullable HardState hardState, LogDiagnosis diagnosis) {
        for (Defect d : diagnosis.refusals()) {
            if (!d.canBeRebuilt()) {
                return d + REPLACE;
            }
        }
        if (identity == null || identity.cluster() == null || identity.removed()) {
            return null;
        }
        if (hardState != null && hardState.term() < diagnosis.highestTerm()) {
            return HardStateFile.NAME + ": term " + hardState.term() + " is older than term "
                    + diagnosis.highestTerm() + " of a log entry" + REPLACE;
        }
        return null;
    }

    private static @Nullable String refusal(
            Identity identity, List<Defect> damage, LogDiagnosis diagnosis) {
        ReplicaId self = new ReplicaId(identity.node(), identity.disk());
        if (identity.cluster() == null) {
            return "the node belongs to no cluster, and has no log to rebuild";
        }
        if (identity.removed()) {
            return self + " was removed from its cluster; next: " + Defect.REJOIN;
        }
        if (damage.isEmpty()) {
            return "nothing is damaged; next: start the node";
        }
        for (Defect d : damage) {
            if (d.kind() == Kind.FOREIGN) {
                return d + "; next: move this file out of the data directory";
            }
        }
        return alone(diagnosis.configuration(), self);
    }

    /**
     * Returns null if the voters other than {@code self} form a quorum, and an error message
     * otherwise. A replica does not vote while it rebuilds its log, so the other voters must be
     * able to elect a leader on their own.
     */
    static @Nullable String alone(@Nullable Configuration c, ReplicaId self) {
        if (c == null) {
            return null;
        }
        @Nullable String now = alone(c.current(), self);
        return now != null || c.old() == null ? now : alone(c.old(), self);
    }

    private static @Nullable String alone(Half half, ReplicaId self) {
        int voters = half.voters().size();
        int needed = voters / 2 + 1;
        int others = (int)
                half.voters().stream().filter(m -> !m.replica().equals(self)).count();
        if (others == voters || others >= needed) {
            return null;
        }
        return others == 0
                ? "this node is the only voter, so no other node can supply the log;" + " next: "
                        + RECOVER
                : "a node cannot vote during a rebuild: " + others + " of " + voters
                        + " voters would be left, " + needed + " are needed; next: " + RECOVER;
    }

    /** Returns the files of the log, newest first. */
    private static List<String> segments(FailStopFiles disk) {
        List<String> files = new ArrayList<>();
        for (String name : disk.list(SegmentedLog.DIRECTORY)) {
            files.add(0, SegmentedLog.DIRECTORY + "/" + name);
        }
        return files;
    }

    /**
     * Durably marks the replica as rebuilding, and then deletes the log. If a crash interrupts the
     * deletion, the node deletes the rest when it next starts.
     *
     * @param files the directory that was passed to {@link #find}
     */
    public void run(Files files) {
        if (verdict != Verdict.READY) {
            throw new IllegalStateException("the log must not be dropped: " + reason);
        }
        FailStopFiles disk = new FailStopFiles(files);
        byte[] bytes = disk.readAll(Identity.FILE, Identity.MAX_BYTES);
        DataDirectory.replaceIdentity(disk, Identity.decode(bytes).withoutLog());
        for (String file : dropped) {
            delete(disk, file);
        }
    }

    private static void delete(FailStopFiles disk, String file) {
        disk.delete(file);
        disk.fsyncDirectory(file.substring(0, file.indexOf('/')));
    }

    /**
     * Returns the newest intact snapshot, or null if there is none. Deletes any newer snapshots
     * that are damaged. Their data is lost, so call this only for a replica that is already marked
     * as rebuilding.
     */
    static @Nullable Snapshot newestIntact(FailStopFiles disk, UUID cluster, List<String> notes) {
        SnapshotScan scan = new SnapshotScan(disk, cluster);
        List<String> files = SnapshotScan.files(disk.list(SnapshotDirectory.DIRECTORY));
        for (int i = files.size() - 1; i >= 0; i--) {
            StoredSnapshot stored = scan.read(files.get(i));
            Defect defect = stored.defect();
            if (defect == null) {
                return stored.snapshot();
            }
            if (defect.kind() == Kind.FOREIGN) {
                throw defect.failure();
            }
            notes.add(defect + "; removed");
            delete(disk, stored.file());
        }
        return null;
    }

    /**
     * Reads the log of a replica that is marked as rebuilding. If the log is damaged or its start
     * is missing, deletes the log and returns null. Deleting is safe, because a replica that is
     * marked as rebuilding does not vote until it has fetched the missing entries.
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
        files.forEach(file -> delete(disk, file));
        notes.add(SegmentedLog.DIRECTORY + ": started a new log"
                + (files.isEmpty() ? "" : "; removed " + String.join(", ", files)));
        return null;
    }
}
