package io.raftd.storage.offline;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.HardStateFile;
import io.raftd.storage.Identity;
import io.raftd.storage.IdentityFile;
import io.raftd.storage.LogReplacement;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.Defect.Kind;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.log.CommitHint;
import io.raftd.storage.log.LogDiagnosis;
import io.raftd.storage.snapshot.StoredSnapshot;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A plan to set aside the damaged log of a stopped node, so that the node fetches the log again
 * from its cluster. The node keeps its identity, its term and vote, and its intact snapshots.
 *
 * @param reason the explanation of the verdict; empty for READY
 * @param node the node id, or null if the identity is missing or invalid
 * @param damage the defects that prevent the node from starting
 * @param dropped the files to set aside, in order
 * @param basis the newest intact snapshot, or null. The new log starts right after this snapshot,
 *     or at index 1 if there is no snapshot.
 * @param hardState the node's term and vote, or null if they are lost
 */
public record LogRebuild(
        Verdict verdict,
        Advice reason,
        @Nullable String node,
        List<Defect> damage,
        List<String> dropped,
        @Nullable Snapshot basis,
        @Nullable HardState hardState) {
    private static final List<Step> REPLACE = List.of(Defect.REPLACE, Defect.WITHOUT_QUORUM);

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
    public static LogRebuild find(DataFiles files) {
        return find(files, (_, _) -> false);
    }

    /**
     * Plans a rebuild that the cluster may allow, although the readable log lists too few voters.
     *
     * @param worksWithout whether a cluster has a quorum and a leader without the node
     */
    public static LogRebuild find(DataFiles files, BiPredicate<UUID, String> worksWithout) {
        LogDiagnosis diagnosis = new LogDiagnosis();
        DirectoryInspection found = DirectoryInspection.of(files, diagnosis);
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
        List<String> dropped = new ArrayList<>(LogReplacement.segments(disk));
        dropped.addAll(damagedSnapshots);
        Advice alone = identity == null
                ? null
                : LogReplacement.seemsAlone(
                        diagnosis.configuration(), new ReplicaId(identity.node(), identity.disk()));
        if (alone != null && damage.isEmpty()) {
            // With enough voters, the node would rebuild such a log by itself.
            damage = lostEnd(
                    disk, Math.max(diagnosis.lastIndex(), basis == null ? 0 : basis.index()));
        }
        Verdict verdict = Verdict.READY;
        Advice reason = lost(identity, found.hardState(), diagnosis);
        if (reason != null) {
            verdict = Verdict.TOO_MUCH_LOST;
        } else if (identity != null && identity.rebuilding()) {
            verdict = Verdict.UNCHANGED;
            reason = Advice.of("the log is already being rebuilt; start the node");
        } else {
            reason = identity == null ? null : refusal(identity, damage, alone, worksWithout);
            verdict = reason == null ? Verdict.READY : Verdict.REFUSED;
        }
        return new LogRebuild(
                verdict,
                reason == null ? Advice.of("") : reason,
                identity == null ? null : identity.node(),
                damage,
                List.copyOf(dropped),
                basis,
                found.hardState());
    }

    /**
     * Opens a directory that {@link DataDirectory#open} has refused, so that the node can ask its
     * leader for a rebuild. Throws the {@code refusal} if no leader could help. Even the only voter
     * waits, because the readable part of its log may end before others were added.
     */
    public static DataDirectory.Opened await(
            DataFiles files,
            StorageFailure refusal,
            DataDirectory.Options options,
            Supplier<UUID> uuids,
            HistoryDirectory history) {
        if (refusal.kind() != StorageFailure.Kind.CORRUPT) {
            throw refusal;
        }
        LogRebuild plan = find(files);
        if (plan.verdict == Verdict.TOO_MUCH_LOST
                || plan.damage.isEmpty()
                || !plan.damage.stream().allMatch(Defect::callsForRebuild)) {
            throw refusal;
        }

        return DataDirectory.openDamaged(
                files,
                Objects.requireNonNull(Identity.read(files)),
                Objects.requireNonNull(plan.hardState),
                plan.damage.getFirst(),
                options,
                uuids,
                history);
    }

    private static List<Defect> lostEnd(FailStopFiles disk, long lastIndex) {
        long committed = CommitHint.open(disk).index();
        return committed <= lastIndex
                ? List.of()
                : List.of(Defect.damage(
                        DirectoryLayout.LOG,
                        0,
                        "the log ends at index " + lastIndex
                                + " and is missing the committed entry " + committed));
    }

    /** Describes damage that a rebuild cannot repair, or returns null if there is none. */
    private static @Nullable Advice lost(
            @Nullable Identity identity, @Nullable HardState hardState, LogDiagnosis diagnosis) {
        for (Defect d : diagnosis.refusals()) {
            if (!d.canBeRebuilt()) {
                return new Advice(d.toString(), REPLACE);
            }
        }
        if (identity == null || identity.cluster() == null || identity.removed()) {
            return null;
        }
        if (hardState != null && hardState.term() < diagnosis.highestTerm()) {
            return new Advice(
                    HardStateFile.NAME + ": term " + hardState.term() + " is older than term "
                            + diagnosis.highestTerm() + " of a log entry",
                    REPLACE);
        }
        return null;
    }

    private static @Nullable Advice refusal(
            Identity identity,
            List<Defect> damage,
            @Nullable Advice alone,
            BiPredicate<UUID, String> worksWithout) {
        ReplicaId self = new ReplicaId(identity.node(), identity.disk());
        if (identity.cluster() == null) {
            return Advice.of("the node does not belong to a cluster, so it has no log to rebuild");
        }
        if (identity.removed()) {
            return new Advice(self + " was removed from its cluster", Defect.REJOIN);
        }
        if (damage.isEmpty()) {
            return Advice.of("nothing is damaged", "start the node");
        }
        for (Defect d : damage) {
            if (d.kind() == Kind.FOREIGN) {
                return Advice.of(d.toString(), "move this file out of the data directory");
            }
        }
        return alone == null || worksWithout.test(identity.cluster(), identity.node())
                ? null
                : alone;
    }

    /**
     * Durably marks the replica as rebuilding, and then sets the log aside. If a crash interrupts
     * that, the node sets the damaged rest aside when it next starts.
     *
     * @param files the directory that was passed to {@link #find}
     * @param hasLeader see {@link LogReplacement#giveUp}
     */
    public void run(DataFiles files, boolean hasLeader) {
        if (verdict != Verdict.READY) {
            throw new IllegalStateException("the log must not be dropped: " + reason);
        }
        FailStopFiles disk = new FailStopFiles(files);
        byte[] bytes = disk.readAll(Identity.FILE, Identity.MAX_BYTES);
        IdentityFile.replace(disk, Identity.decode(bytes).withoutLog());
        LogReplacement.giveUp(disk, dropped, hasLeader);
    }
}
