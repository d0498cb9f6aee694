package io.raftd.storage.log;

import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;

/**
 * Keeps disk space for the next writes of a {@link SegmentedLog}, and knows when the disk is full.
 *
 * <p>It preallocates space by writing zeros after the data of the active segment, one step at a
 * time. The fsync of a batch then has no file metadata to write. When another step does not fit on
 * the disk, the log counts as full. Pending writes can still use the space already preallocated.
 * Large batches go without zeros. A ballast file then holds that space for them.
 */
final class LogReserve {
    /** The number of steps in a whole reserve. */
    static final int STEPS = 4;

    /** The average size of a batch from which no more zeros are written ahead. */
    private static final int SMALL_BATCH = 8 << 10;

    private final FailStopFiles disk;

    /** How many bytes to keep preallocated. */
    private final long ahead;

    private final long step;

    /** A moving average of the size of the last batches. */
    private long averageBatch;

    private boolean full;

    /** Whether the last write was taken back. */
    private boolean refused;

    private long freeBytes;

    LogReserve(FailStopFiles disk, long ahead) {
        this.disk = disk;
        this.ahead = ahead;
        this.step = ahead / STEPS;
        measure();
    }

    boolean isFull() {
        return full;
    }

    void setFull(boolean full) {
        this.full = full;
    }

    /** Returns the disk's free space as of the last {@link #measure}. */
    long freeBytes() {
        return freeBytes;
    }

    void measure() {
        freeBytes = disk.freeBytes();
    }

    /** Returns the number of bytes that can be appended even if the disk fills up. */
    long preallocated(Segment active) {
        return disk.reservesSpace() ? active.allocated() - active.tail() : 0;
    }

    /** After a write was taken back, throws unless the next one seems to fit. */
    void beforeWrite(Segment active, long bytes) {
        if (refused) {
            measure();
            if (preallocated(active) + freeBytes < bytes) {
                throw FailStopFiles.noSpace(active.file());
            }
        }
    }

    void written() {
        refused = false;
    }

    void takenBack() {
        refused = true;
        full = true;
    }

    /**
     * Returns how much space must be left after the next batch. A full log needs as much as an idle
     * one, or each write would end its alarm.
     */
    long neededAfterBatch() {
        return full ? ahead : ahead / 2;
    }

    /**
     * Makes sure of {@code needed} bytes after a batch of {@code bytes}. Preallocation writes every
     * byte twice, first as a zero. For large batches, this extra work outweighs the faster fsync,
     * so they get only the ballast.
     */
    void refillAfterBatch(Segment active, long bytes, long needed) {
        averageBatch += (bytes - averageBatch) / 8;
        if (bytes < step / 16 && averageBatch < SMALL_BATCH) {
            keepAhead(active, needed);
            measure();
        } else {
            measure();
            full = preallocated(active) + freeBytes < needed || !keepBallast(active);
        }
    }

    /** Preallocates one step unless the reserve is whole. Returns whether space was added. */
    boolean refill(Segment active) {
        boolean added = keepAhead(active, ahead);
        measure();
        return added;
    }

    /**
     * Preallocates one step if fewer than {@code enough} preallocated bytes are left. Returns
     * whether space was added.
     *
     * <p>Some file systems do not reserve space when zeros are written. On those file systems, the
     * log counts as full while the disk has fewer than {@link #ahead} bytes free.
     */
    private boolean keepAhead(Segment segment, long enough) {
        full = !disk.reservesSpace() && disk.freeBytes() < ahead;
        if (full || segment.allocated() - segment.tail() >= enough) {
            return false;
        }
        long to = segment.allocated() + step;
        full = !disk.tryZero(segment.file(), segment.allocated(), to);
        if (!full) {
            segment.allocate(to);
        }
        return !full;
    }

    /**
     * Writes the ballast if the zeros run short, unless it is there. Returns false if it does not
     * fit. A write that finds the disk full deletes it.
     */
    private boolean keepBallast(Segment active) {
        if (!disk.reservesSpace() || preallocated(active) >= ahead / 2) {
            return true;
        }
        String file = DirectoryLayout.BALLAST;
        DataFiles.Stat found = disk.stat(file);
        if (found != null && found.size() >= ahead / 2) {
            return true;
        }
        boolean fits = disk.tryCreate(file) && disk.tryZero(file, 0, ahead / 2);
        if (fits) {
            // A file system sets the space aside at the write, so no entry need wait for an fsync.
            disk.release(file);
        } else {
            disk.delete(file);
        }
        measure();
        return fits;
    }
}
