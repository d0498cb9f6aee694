package io.raftd.node;

import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.StorageSpace;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the Raft log within the disk space that the {@link DiskPlan} gives it, and decides when the
 * disk counts as full. If the log is too large, this class compacts it, and asks for an early
 * snapshot if the newest one does not cover the entries that must go.
 *
 * <p>A node also has <i>optional files</i>, which it can delete to free space: its archive of old
 * log segments, and its history of changes to keys. Times are in ns.
 */
final class DiskPressure {
    /**
     * How long the node gets to delete its optional files when the disk is suddenly full, before it
     * reports the disk as full.
     */
    static final long GRACE = 5_000_000_000L;

    private final StorageSpace space;
    private final DiskQueue disk;
    private final Raft raft;
    private final AppliedState machine;
    private long now;
    private long graceEnd;
    private boolean hasGrace;

    /** When the snapshot that would shrink the log was last possible, or null if it never was. */
    private @Nullable Long possibleAt;

    /** Whether entries were refused while they waited for that snapshot. */
    private boolean heldBack;

    /** Whether they would wait in vain, because the last attempt to take it has failed. */
    private boolean stuck;

    DiskPressure(StorageSpace space, DiskQueue disk, Raft raft, AppliedState machine) {
        this.space = space;
        this.disk = disk;
        this.raft = raft;
        this.machine = machine;
    }

    /**
     * Applies the current plan at the start of each turn of the event loop, and tells Raft whether
     * the disk is full. A node whose repair of lost files is stuck also reports a full disk, so
     * that it accepts no entries: its next start could not use them.
     */
    void advance(long time, SnapshotCoordinator snapshots, LostFiles lost) {
        now = time;
        DiskPlan plan = space.plan(machine.state().storedBytes());
        if (!space.isFull() && plan.optionalBytes() > 0) {
            hasGrace = true;
            graceEnd = now + GRACE;
        }
        stuck = heldBack && snapshots.hasFailed();
        raft.diskSpace().report(isFull() || lost.stage() == LostFiles.Stage.STUCK);

        long first = space.cutFor(plan.logTarget());
        Snapshot newest = raft.snapshot();
        // Keep the snapshot's last entry in the log. Without that entry, the node could not serve
        // its log to clients that replay a past state.
        raft.compactBefore(newest == null ? 0 : Math.min(first, newest.index()));
        // Ask for a snapshot that covers the cut only if it fits on the disk. Otherwise it would
        // fail, after taking the last space from the log.
        long rest = plan.nextSnapshotBytes() - plan.used().unfinished();
        snapshots.require(rest <= plan.freeBytes() ? first : 0);
        keepSpaceForSnapshot(plan, rest, first, newest == null ? 0 : newest.index());
        if (!plan.keepsSuperseded()) {
            snapshots.unpin();
        }
    }

    /**
     * Has new entries wait rather than take the space of the snapshot that the cut needs. They do
     * not wait for one that is impossible. After each snapshot, the next may seem so until the old
     * files are deleted, so that counts only after the {@link #GRACE} time.
     */
    private void keepSpaceForSnapshot(DiskPlan plan, long rest, long cut, long covered) {
        if (rest + plan.spareBytes() / 2 <= plan.freeBytes() && cut <= raft.commit()) {
            possibleAt = now;
        }
        boolean awaited = cut - 1 > covered && possibleAt != null && now - possibleAt < GRACE;
        space.awaitSnapshot(awaited);
        heldBack &= awaited;
    }

    /**
     * Returns whether the disk is full, and the {@link #GRACE} time for deleting optional files is
     * over or does not apply. A write waits for space only after it has deleted those files. The
     * disk is also full if the space that is left is kept for a snapshot that fails.
     */
    boolean isFull() {
        return stuck || disk.waitsForSpace() || space.isFull() && !(hasGrace && now - graceEnd < 0);
    }

    /**
     * Returns whether the disk is full, but the node is still within the {@link #GRACE} time in
     * which deleting its optional files may free enough space.
     */
    boolean isFreeingSpace() {
        return space.isFull() && !isFull();
    }

    /**
     * Reserves disk space for {@code more} bytes of new entries, beside the {@code pending} bytes
     * that are accepted but not written yet. Returns false if they do not fit, or while the node is
     * still freeing space. See {@link StorageSpace#reserve}.
     */
    boolean reserve(long pending, long more) {
        boolean fits = !isFreeingSpace() && !disk.waitsForSpace() && space.reserve(pending, more);
        heldBack |= !fits;
        return fits;
    }
}
