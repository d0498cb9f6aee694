package io.raftd.node.port;

/**
 * Divides a node's <i>space</i>, which is the free space of its disk plus what its own files take.
 * A reserve stays free, and the snapshots get what they need. The log, the history and the archive
 * share the rest. As the space shrinks or the log grows, first the archive gives way, then the
 * history, and then the log, by an early snapshot.
 *
 * @param nextSnapshotBytes the size that the next snapshot is expected to have
 */
public record DiskPlan(long freeBytes, Usage used, long nextSnapshotBytes) {
    /** The plan of a node that has yet to measure its disk. It restricts nothing. */
    public static final DiskPlan UNMEASURED =
            new DiskPlan(Long.MAX_VALUE / 4, new Usage(0, 0, 0, 0, 0, 0), 0);

    /**
     * The largest share of a history on any disk, because a start may have to read all of it. The
     * referenced changes come on top.
     */
    public static final long MAX_HISTORY_BYTES = 8L << 30;

    /** The most that a history keeps only for back-references, which is part of its format. */
    public static final long MAX_REFERENCED_BYTES = 32 << 20;

    /** The history frees its space in files of this size, which is part of its format. */
    public static final int HISTORY_FILE_BYTES = 8 << 20;

    /** A history up to this size outlasts an early snapshot, because watches depend on it. */
    private static final long SMALL_HISTORY_BYTES = 64L << 20;

    private static final long MAX_RESERVE_BYTES = 512L << 20;

    /** With less space beside its snapshots, a node would hardly stop taking them. */
    private static final long MIN_WORKING_BYTES = 64L << 20;

    private static final long MIN_SEGMENT_BYTES = 1L << 20;

    /** The default limit of the archive is at least this, if the disk has the space. */
    private static final long SMALL_ARCHIVE_BYTES = 1L << 30;

    /**
     * The sizes of a node's files, in bytes.
     *
     * @param snapshot the newest snapshot
     * @param unfinished the snapshots that are being written or received
     * @param superseded older snapshots that are still being read, and damaged files
     */
    public record Usage(
            long log, long snapshot, long unfinished, long superseded, long history, long archive) {
        public long snapshots() {
            return snapshot + unfinished + superseded;
        }

        public long total() {
            return log + snapshots() + history + archive;
        }
    }

    /**
     * Returns the largest state of which two snapshots fit into this much space. The other files
     * get at least an eighth of the space, and up to half of a small one.
     */
    public static long largestState(long space) {
        long working = Math.max(space / 8, Math.min(MIN_WORKING_BYTES, space / 2));
        return Math.max(MIN_SEGMENT_BYTES, (space - working) / 2);
    }

    public long space() {
        return freeBytes + used.total();
    }

    /** Returns the space that stays free, for all that is written before the node can react. */
    public long reserve() {
        return Math.min(MAX_RESERVE_BYTES, besideSnapshots() / 4);
    }

    /** Returns the space for the snapshots. The old one stays until the next is complete. */
    public long snapshotsLimit() {
        return twoSnapshots() + (keepsSuperseded() ? used.superseded : 0);
    }

    private long twoSnapshots() {
        return Math.max(used.snapshot, nextSnapshotBytes)
                + Math.max(used.unfinished, nextSnapshotBytes);
    }

    private long besideSnapshots() {
        return Math.max(0, space() - snapshotsLimit());
    }

    private long shared() {
        return besideSnapshots() - reserve();
    }

    public long logLimit() {
        return shared() - Math.min(SMALL_HISTORY_BYTES, shared() / 4);
    }

    /**
     * Returns the size to which the log is cut, if need be after an early snapshot. The other half
     * of its limit takes the entries that arrive meanwhile.
     */
    public long logTarget() {
        return logLimit() / 2;
    }

    public boolean isLogTooLong() {
        return used.log > logTarget();
    }

    /** Returns the largest useful segment, given that only whole segments can be deleted. */
    public long segmentLimit() {
        return Math.max(MIN_SEGMENT_BYTES, logTarget() / 4);
    }

    /** Returns what the log leaves to the others. They keep clear of twice its size. */
    private long besideLog() {
        return Math.max(0, shared() - Math.max(used.log, Math.min(2 * used.log, logLimit())));
    }

    public long historyLimit() {
        return Math.min(besideLog(), Math.min(MAX_HISTORY_BYTES, shared() / 4));
    }

    /** Returns the space for the history and the older changes that it refers to. */
    public long historyCapacity() {
        return Math.max(0, besideSnapshots() - spareBytes() - used.log);
    }

    /** Returns what those older changes must leave free. */
    public long spareBytes() {
        return reserve() / 2;
    }

    /** Returns what is left for the archive, whatever the settings ask for. */
    public long archiveLimit() {
        long referenced = Math.clamp(used.history - historyLimit(), 0, MAX_REFERENCED_BYTES);
        return Math.max(0, besideLog() - historyLimit() - referenced);
    }

    /**
     * Returns the most that the archive takes without a setting, to leave space to other programs.
     */
    public long archiveShare() {
        return Math.max(SMALL_ARCHIVE_BYTES, (freeBytes + used.archive) / 4);
    }

    /**
     * Returns whether a snapshot that is not due does no harm. It must leave the reserve free, and
     * the archive must have space for what it replaces, or the latest writes could not be undone.
     */
    public boolean affordsExtraSnapshot() {
        return nextSnapshotBytes + reserve() <= freeBytes
                && used.snapshot + used.log <= Math.min(archiveLimit(), archiveShare());
    }

    /** Returns whether superseded files may stay. They go if only they make the space too small. */
    public boolean keepsSuperseded() {
        return space() - used.superseded >= neededSpace() || space() < neededSpace();
    }

    private long neededSpace() {
        return twoSnapshots() + Math.max(MIN_WORKING_BYTES, nextSnapshotBytes);
    }

    /** Returns how much the node can free without taking a snapshot. */
    public long optionalBytes() {
        return used.archive
                + Math.max(0, used.history - HISTORY_FILE_BYTES)
                + (space() < neededSpace() ? 0 : used.superseded);
    }

    /**
     * Returns the free space below which the disk is low: the space is too small, or the next
     * snapshot, without which the log cannot shrink, would not fit.
     */
    public long neededBytes() {
        long forSnapshot = nextSnapshotBytes - used.unfinished - optionalBytes();
        return Math.max(0, Math.max(neededSpace() - used.total(), forSnapshot));
    }
}
