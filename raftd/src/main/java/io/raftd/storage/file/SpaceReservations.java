package io.raftd.storage.file;

import io.raftd.node.port.DiskPlan;
import io.raftd.storage.file.DataFiles.NoSpaceException;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Accounts for the last free bytes of the log's disk, when the {@link DiskPlan} has not kept its
 * reserve free. A write that does not fit holds up all later ones, so an entry is accepted only if
 * it will fit, and no other file may take its space. This class is thread-safe, and holds its lock
 * for no I/O.
 */
public final class SpaceReservations {
    /** Left for small files, and for the file system's own blocks. */
    public static final long SLACK_BYTES = 64 << 10;

    private final DiskSurvey survey = new DiskSurvey();
    private final long marginBytes;
    private long freeBytes;
    private long preallocatedBytes;
    private long reservedBytes;

    /** How much of a snapshot is written, or -1 if none is being written. */
    private long snapshotPosition = -1;

    private volatile boolean snapshotIsDue;

    /** The size of the entries that were refused last, or 0 if they would fit by now. */
    private long refusedBytes;

    /** {@code marginBytes} is what large files leave for entries that have yet to arrive. */
    public SpaceReservations(long marginBytes) {
        this.marginBytes = marginBytes;
    }

    public DiskSurvey survey() {
        return survey;
    }

    /** See {@link io.raftd.node.port.StorageSpace#awaitSnapshot}. */
    public void awaitSnapshot(boolean due) {
        snapshotIsDue = due;
    }

    public synchronized void snapshotReached(long position) {
        snapshotPosition = position;
    }

    public synchronized void snapshotEnded() {
        snapshotPosition = -1;
    }

    /**
     * Returns what new entries leave to a snapshot that is due or being written, because a log that
     * has outrun its snapshot could never shrink again. A few margins more allow for the zeros of
     * the log, and for the history. A log that is too long leaves the whole reserve.
     */
    private long claimedBytes() {
        if (snapshotPosition < 0 && !snapshotIsDue) {
            return 0;
        }
        DiskPlan plan = survey.plan();
        long rest = Math.max(0, plan.nextSnapshotBytes() - Math.max(0, snapshotPosition));
        return rest + Math.max(4 * marginBytes, snapshotIsDue ? plan.reserve() : 0);
    }

    /** Notes the space that the log has found: in its own file, and free on the disk. */
    public synchronized void measured(long preallocated, long free) {
        preallocatedBytes = preallocated;
        freeBytes = free;
        if (fits(refusedBytes)) {
            refusedBytes = 0;
        }
    }

    /** See {@link io.raftd.node.port.StorageSpace#reserve}. */
    public synchronized boolean reserve(long pending, long more) {
        reservedBytes = pending;
        if (more > 0 && !fits(more)) {
            refusedBytes = more;
            return false;
        }
        if (more > 0 && !fits(more + claimedBytes())) {
            return false;
        }
        reservedBytes += more;
        return true;
    }

    public synchronized long preallocatedBytes() {
        return preallocatedBytes;
    }

    private boolean fits(long more) {
        return reservedBytes + more <= preallocatedBytes + Math.max(0, freeBytes - SLACK_BYTES);
    }

    /** Returns whether entries were refused, and still do not fit. */
    public synchronized boolean isExhausted() {
        return refusedBytes > 0;
    }

    /**
     * Appends to a file that the node can do without. A small file leaves a margin of only its own
     * size, so that a small snapshot can still free a disk that the log has filled.
     *
     * @throws NoSpaceException if the log needs the space
     */
    public void append(DataFiles files, String file, long position, ByteBuffer bytes)
            throws IOException {
        String folder = DirectoryLayout.folderOf(file);
        if (files.sharesSpace(folder, DirectoryLayout.LOG)
                && !leave(
                        files.freeBytes(folder) - bytes.remaining(),
                        Math.min(marginBytes, position + bytes.remaining()))) {
            throw new NoSpaceException(
                    file, new IOException("the remaining disk space is reserved for the log"));
        }
        files.write(file, position, bytes);
    }

    /** Returns whether {@link #append} would take a whole file of this size into a folder. */
    public boolean admits(DataFiles files, String folder, long fileBytes) throws IOException {
        long free = files.freeBytes(folder);
        return files.sharesSpace(folder, DirectoryLayout.LOG)
                ? admits(fileBytes, free)
                : fileBytes <= free;
    }

    /**
     * Returns whether a file of this size would leave the present {@link DiskPlan#reserve} free.
     */
    public boolean leavesReserve(DataFiles files, String folder, long fileBytes)
            throws IOException {
        long free = files.freeBytes(folder);
        return free - fileBytes >= new DiskPlan(free, survey.plan().used(), 0).reserve();
    }

    private synchronized boolean admits(long fileBytes, long free) {
        return free - fileBytes >= reservedBytes + Math.min(marginBytes, fileBytes);
    }

    private synchronized boolean leave(long left, long margin) {
        if (left < reservedBytes + margin) {
            return false;
        }
        freeBytes = Math.min(freeBytes, left);
        return true;
    }
}
