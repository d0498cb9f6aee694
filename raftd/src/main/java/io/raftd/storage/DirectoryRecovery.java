package io.raftd.storage;

import static io.raftd.storage.DataDirectory.ROOT;

import io.raftd.files.FileProblem;
import io.raftd.node.port.HistoryFiles;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.log.CommitHint;
import io.raftd.storage.log.LogRecovery;
import io.raftd.storage.log.SegmentedLog;
import io.raftd.storage.snapshot.SnapshotScan;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Cleans up a {@link DataDirectory} after a crash, and fails if its data is damaged. */
final class DirectoryRecovery {
    static final String NO_CLUSTER = "the file has no cluster id, although a snapshot exists";

    private final FailStopFiles disk;
    private final IdentityFile identity;
    private final CommitHint hint;
    private final long segmentSize;
    private final Supplier<UUID> uuids;
    private final List<String> notes;

    /** The durable state of a member, ready for writes. */
    record Result(HardStateFile hardState, SegmentedLog log, LogSummary summary) {}

    /** Each repair adds a message for the operator to {@code notes}. */
    DirectoryRecovery(
            FailStopFiles disk,
            IdentityFile identity,
            CommitHint hint,
            long segmentSize,
            Supplier<UUID> uuids,
            List<String> notes) {
        this.disk = disk;
        this.identity = identity;
        this.hint = hint;
        this.segmentSize = segmentSize;
        this.uuids = uuids;
        this.notes = notes;
    }

    /** Without a snapshot, the log's entries write the whole history again. */
    void clearHistory(HistoryDirectory history) {
        try {
            history.rewind(HistoryFiles.NO_SNAPSHOT);
        } catch (IOException e) {
            notes.add(DirectoryLayout.HISTORY + ": cannot be cleared: " + FileProblem.reason(e));
        }
    }

    /** Deletes the temporary files of snapshots that a crash interrupted. */
    void removeUnfinishedSnapshots() {
        List<String> files = SnapshotScan.leftovers(disk.list(DirectoryLayout.SNAPSHOTS));
        for (String file : files) {
            disk.delete(file);
            notes.add(SnapshotScan.leftover(file) + "; removed");
        }
        disk.fsyncDirectory(DirectoryLayout.SNAPSHOTS);
    }

    /** Opens the hard state and the log, checks them against each other, and repairs the log. */
    Result recover(UUID cluster, @Nullable Snapshot snapshot) {
        if (!disk.list(ROOT).contains(HardStateFile.NAME)) {
            throw Defect.damage(
                            HardStateFile.NAME,
                            0,
                            "the file is missing, so the term and vote are lost")
                    .failure();
        }
        @Nullable SnapshotPoint point = snapshot == null ? null : snapshot.point();
        if (identity.get().rebuilding()) {
            notes.add("the log is being rebuilt from the other nodes;"
                    + " this node does not vote until that is done");
        } else {
            disk.releaseAside();
        }
        @Nullable
        LogRecovery recovery = identity.get().rebuilding()
                ? LogReplacement.usable(disk, cluster, point, hint, notes)
                : LogRecovery.read(disk, cluster, point, hint);
        if (recovery == null) {
            SegmentedLog.create(disk, cluster, null, segmentSize, uuids);
            disk.fsyncDirectory(ROOT);
            recovery = LogRecovery.read(disk, cluster, point, hint);
        }
        HardStateFile file = HardStateFile.open(disk, identity.get(), notes);
        if (file.state().term() < recovery.lastTerm()) {
            String reason = "term %d is older than term %d of the last log entry"
                    .formatted(file.state().term(), recovery.lastTerm());
            throw Defect.damage(HardStateFile.NAME, 0, reason).failure();
        }
        if (file.state().term() < hint.term()) {
            String reason = "term %d is older than term %d of a committed entry"
                    .formatted(file.state().term(), hint.term());
            throw Defect.damage(HardStateFile.NAME, 0, reason).failure();
        }
        @Nullable String loss = identity.get().rebuilding() ? null : recovery.loss();
        if (loss != null) {
            rebuildAfter(loss, recovery);
        }
        SegmentedLog recovered =
                new SegmentedLog(disk, cluster, segmentSize, uuids, recovery.repair(notes));
        LogSummary summary = recovery.summary();
        @Nullable String obsolete = recovery.obsolete();
        if (point != null && obsolete != null) {
            notes.add(DirectoryLayout.LOG + ": " + obsolete
                    + "; started a new log after the snapshot");
            summary = finishReset(file, recovered, point);
        }
        recovered.idle();
        return new Result(file, recovered, summary);
    }

    /**
     * Records durably that the log has lost acknowledged entries, so that this replica does not
     * vote until it has caught up.
     *
     * @throws StorageFailure if the other voters cannot elect a leader on their own. Without a
     *     leader, this replica could never catch up.
     */
    private void rebuildAfter(String loss, LogRecovery recovery) {
        ReplicaId self = new ReplicaId(identity.get().node(), identity.get().disk());
        if (LogReplacement.alone(recovery.configuration(), self) != null) {
            throw new StorageFailure(
                    StorageFailure.Kind.CORRUPT,
                    new Advice(
                            DirectoryLayout.LOG + ": " + loss
                                    + "; according to the last known membership, the other voters"
                                    + " cannot elect a leader without this node",
                            List.of(
                                    LogReplacement.REBUILD_IF_GROWN,
                                    Step.of("or restore the newest copy of the log")
                                            .otherwise(),
                                    Step.note("only if the cluster has no more voters than this"
                                            + " log shows and you accept the loss,"
                                            + " delete the file named " + CommitHint.FILE
                                            + " and start the node again"))),
                    null);
        }
        identity.change(disk, Identity::withoutLog);
        notes.add(DirectoryLayout.LOG + ": " + loss
                + "; this node does not vote until it has caught up with the others");
    }

    /**
     * Finishes resetting the log to a snapshot, after a crash that left the snapshot durable but
     * the old log in place. The stored term may still be lower than the snapshot's term. If so, the
     * node never voted in the snapshot's term, and this method stores that term without a vote.
     */
    private static LogSummary finishReset(
            HardStateFile hardState, SegmentedLog log, SnapshotPoint point) {
        if (hardState.state().term() < point.term()) {
            hardState.write(new HardState(point.term(), null));
        }
        log.reset(point);
        return new LogSummary(
                point.index() + 1,
                point.term(),
                point.index(),
                point.chain(),
                point.clusterTimeMs(),
                List.of(),
                List.of());
    }

    /**
     * Deletes the files of an interrupted bootstrap, which never wrote the cluster id to the
     * identity file. The deletions need no fsync: if the files reappear after a power loss, the
     * next start deletes them again. The next bootstrap makes the deletions durable.
     */
    void clearBootstrap(@Nullable Snapshot snapshot) {
        if (snapshot != null) {
            throw Defect.damage(Identity.FILE, 0, NO_CLUSTER).failure();
        }
        boolean hasHardState = disk.list(ROOT).contains(HardStateFile.NAME);
        if (hasHardState && HardStateFile.hasTerm(disk)) {
            throw Defect.damage(
                            Identity.FILE,
                            0,
                            "the file has no cluster id, although this node has been part of a"
                                    + " cluster")
                    .failure();
        }
        hint.forget();
        List<String> left = new ArrayList<>();
        disk.list(DirectoryLayout.LOG).forEach(name -> left.add(DirectoryLayout.LOG + "/" + name));
        if (hasHardState) {
            left.add(HardStateFile.NAME);
        }
        if (!left.isEmpty()) {
            left.forEach(disk::delete);
            notes.add("the bootstrap was interrupted; removed " + String.join(", ", left));
        }
    }
}
