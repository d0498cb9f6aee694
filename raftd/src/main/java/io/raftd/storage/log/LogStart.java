package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.log.Segment.Slot;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rule for where a stored log may start. Without a snapshot, the log starts at index 1. With a
 * snapshot, the log may start at any index up to the snapshot's index plus one. The actual start is
 * stored in the header of the oldest segment file.
 *
 * @param cluster the cluster that the log belongs to, or null if unknown
 * @param snapshot the newest snapshot, or null if there is none
 * @param latest the highest index at which the log may start
 */
public record LogStart(@Nullable UUID cluster, @Nullable SnapshotPoint snapshot, long latest) {
    /** Returns the rule for a log of the given cluster with the given newest snapshot. */
    public static LogStart of(UUID cluster, @Nullable SnapshotPoint snapshot) {
        return new LogStart(cluster, snapshot, snapshot == null ? 1 : snapshot.index() + 1);
    }

    /**
     * Returns a rule that allows any start. Use it if the identity file or the newest snapshot is
     * unreadable.
     */
    public static LogStart unknown(@Nullable UUID cluster) {
        return new LogStart(cluster, null, Long.MAX_VALUE);
    }

    /**
     * Returns the values expected in the header of the oldest segment, which starts at index
     * {@code first}. Returns null if the expected values are unknown.
     */
    @Nullable
    Slot start(long first) {
        if (first > latest) {
            return new Slot(latest, 0, 0, 0);
        }
        if (first == 1 && cluster != null) {
            return new Slot(1, 0, Entry.chainSeed(cluster), 0);
        }
        return snapshot != null && first == snapshot.index() + 1 ? after(snapshot) : null;
    }

    /**
     * Returns the position just after a snapshot: the next index, and the CRC and term of the
     * snapshot's last entry.
     */
    static Slot after(SnapshotPoint snapshot) {
        return new Slot(snapshot.index() + 1, 0, snapshot.chain(), snapshot.term());
    }
}
