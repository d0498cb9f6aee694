package io.raftd.node;

import io.raftd.raft.model.Entry;

/** Counts the entries since a node's last snapshot, and says when the next one is due. */
final class SnapshotSchedule {
    /**
     * A node is quiet once it has taken this long, in ns, for either of the amounts below. After a
     * shorter time, the snapshot would often delay the next step of whoever has written the data.
     */
    private static final long QUIET_TIME = 30_000_000_000L;

    private static final long QUIET_ENTRIES = 3000;
    private static final long QUIET_BYTES = 3 << 20;

    private final SnapshotPolicy policy;
    private long entries;
    private long bytes;

    /** When the node was last busy, in ns, and what it has applied since. */
    private long busyAt;

    private long lateEntries;
    private long lateBytes;

    SnapshotSchedule(SnapshotPolicy policy) {
        this.policy = policy;
    }

    void applied(Entry e, long now) {
        entries++;
        bytes += e.length();
        lateEntries++;
        lateBytes += e.length();
        if (lateEntries >= QUIET_ENTRIES || lateBytes >= QUIET_BYTES) {
            busyAt = now;
            lateEntries = 0;
            lateBytes = 0;
        }
    }

    /** Notes that a snapshot covers all entries so far. */
    void covered() {
        entries = 0;
        bytes = 0;
    }

    boolean isDue(long snapshotBytes) {
        return policy.isDue(entries, bytes, snapshotBytes);
    }

    /** Returns whether the node is quiet, and its log long enough to take a snapshot early. */
    boolean isOpportune(long snapshotBytes, long now) {
        return now - busyAt >= QUIET_TIME && policy.isWorthwhile(entries, bytes, snapshotBytes);
    }
}
