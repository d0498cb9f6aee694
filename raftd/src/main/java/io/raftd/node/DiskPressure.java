package io.raftd.node;

import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.Storage;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Snapshot;

/**
 * Carries out the last steps of the {@link DiskPlan}: it cuts the log, asks for an early snapshot,
 * and decides when the disk counts as full. Times are in ns.
 */
final class DiskPressure {
    /** How long the archive and the history get to make room on a disk that is suddenly full. */
    static final long GRACE = 5_000_000_000L;

    private final Storage storage;
    private final Raft raft;
    private final AppliedState machine;
    private long now;
    private long graceEnd;
    private boolean hasGrace;

    DiskPressure(Storage storage, Raft raft, AppliedState machine) {
        this.storage = storage;
        this.raft = raft;
        this.machine = machine;
    }

    /**
     * Begins a turn. A node whose repair is stuck reports no room for entries, because its next
     * start could not use them.
     */
    void advance(long time, SnapshotCoordinator snapshots, LostFiles lost) {
        now = time;
        DiskPlan plan = storage.plan(machine.state().storedBytes());
        if (!storage.isFull() && plan.optionalBytes() > 0) {
            hasGrace = true;
            graceEnd = now + GRACE;
        }
        raft.diskSpace().report(isFull() || lost.stage() == LostFiles.Stage.STUCK);

        long first = storage.cutFor(plan.logTarget());
        Snapshot newest = raft.snapshot();
        // The archive serves only a log that has the last entry of the snapshot.
        raft.compactBefore(newest == null ? 0 : Math.min(first, newest.index()));
        // A snapshot that cannot fit would only take the last space from the log.
        snapshots.require(plan.nextSnapshotBytes() <= plan.freeBytes() ? first : 0);
        if (!plan.keepsSuperseded()) {
            snapshots.unpin();
        }
    }

    /** Returns whether the disk is full, and the node's own files are not about to change that. */
    boolean isFull() {
        return storage.isFull() && !(hasGrace && now - graceEnd < 0);
    }

    /** Returns whether the disk is full only until the node's own files have given way. */
    boolean isMakingRoom() {
        return storage.isFull() && !isFull();
    }

    /** Sets space aside for a proposal, if there is any. See {@link Storage#reserve}. */
    boolean reserve(long pending, long more) {
        return !isMakingRoom() && storage.reserve(pending, more);
    }
}
