package io.raftd.node;

import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Tracks damage to a node's newest snapshot file, and the alarm that reports it. The state in the
 * node's memory is still valid, so the node replaces the file with a new snapshot. The alarm stays
 * for an hour after that, because a disk that has damaged one file may damage another. If each new
 * snapshot is damaged too, the node pauses for longer and longer before it takes the next one
 * ({@link RepairAttempts}).
 */
final class SnapshotDamage {
    /** For how long the alarm stays after the snapshot was replaced, in ns. */
    static final long ALARM_TIME = 3_600_000_000_000L;

    /**
     * If no new damage is found for this long after a replacement, in ns, the replacement counts as
     * a success, and the next one needs no pause.
     */
    private static final long TRIAL_TIME = 60_000_000_000L;

    private final RepairAttempts replacements = new RepairAttempts();
    private boolean hurried;
    private @Nullable Snapshot damaged;
    private String text = "";
    private long mendedAt;

    /**
     * Records that a snapshot is damaged and must be replaced. {@code defect} becomes the text of
     * the alarm. If it is empty, the snapshot is replaced without an alarm.
     */
    void found(Snapshot snapshot, String defect) {
        if (!covers(snapshot)) {
            damaged = snapshot;
            text = defect;
        }
    }

    boolean covers(@Nullable Snapshot snapshot) {
        return damaged != null && damaged.equals(snapshot);
    }

    /**
     * Returns whether the replacement of a damaged snapshot must still wait, because several
     * earlier replacements were damaged too. Call this in each turn of the event loop, because it
     * also resets the pauses once {@link #TRIAL_TIME} has passed without damage.
     */
    boolean pauses(long now) {
        if (damaged == null && now - mendedAt >= TRIAL_TIME) {
            replacements.reset();
        }
        return damaged != null && !hurried && !replacements.isDue(now);
    }

    /**
     * Lets the next replacement begin without a pause. Call this if the node could not restart
     * without a new snapshot.
     */
    void hurry() {
        hurried = true;
    }

    /**
     * Records that the node has a valid snapshot again. If that replaces a damaged one, the alarm
     * stays for another {@link #ALARM_TIME} and then ends.
     */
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

    /** Returns the text of the alarm, or an empty string if there is no alarm. */
    String alarm(long now) {
        return damaged != null || now - mendedAt < ALARM_TIME ? text : "";
    }
}
