package io.raftd.node;

import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * What a node knows of damage to its newest snapshot. Its memory is sound, so it writes a new one.
 * The alarm outlasts that repair, because the disk that has changed one file may change another. If
 * each new snapshot is damaged too, {@link RepairAttempts} paces the next ones.
 */
final class SnapshotDamage {
    /** For how long the alarm stays after the repair, in ns. */
    static final long ALARM_TIME = 3_600_000_000_000L;

    /** A replacement has helped if no damage is found for so long after it, in ns. */
    private static final long TRIAL_TIME = 60_000_000_000L;

    private final RepairAttempts replacements = new RepairAttempts();
    private boolean hurried;
    private @Nullable Snapshot damaged;
    private String text = "";
    private long mendedAt;

    /** An empty {@code defect} raises no alarm. */
    void found(Snapshot snapshot, String defect) {
        if (!covers(snapshot)) {
            damaged = snapshot;
            text = defect;
        }
    }

    boolean covers(@Nullable Snapshot snapshot) {
        return damaged != null && damaged.equals(snapshot);
    }

    /** Returns whether a damaged snapshot must wait for its replacement. Call this in each turn. */
    boolean pauses(long now) {
        if (damaged == null && now - mendedAt >= TRIAL_TIME) {
            replacements.reset();
        }
        return damaged != null && !hurried && !replacements.isDue(now);
    }

    /** Lets the next replacement begin without a pause, because the next start depends on it. */
    void hurry() {
        hurried = true;
    }

    /** Notes that the node has a sound snapshot again. */
    void replaced(long now) {
        if (damaged != null) {
            hurried = false;
            replacements.made(now);
            mended(text.isEmpty() ? "" : text + "; it has a new one", now);
        }
    }

    void mended(String story, long now) {
        damaged = null;
        text = story;
        mendedAt = now;
    }

    /** Returns the text of the alarm, which is empty without one. */
    String alarm(long now) {
        return damaged != null || now - mendedAt < ALARM_TIME ? text : "";
    }
}
