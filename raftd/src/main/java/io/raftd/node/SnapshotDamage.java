package io.raftd.node;

import io.raftd.raft.model.Snapshot;

import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a node's newest snapshot file is damaged, and provides the text of the
 * <i>alarm</i>, the warning that the node shows to the operator about it. The state in the node's
 * memory is still valid, so the node replaces a damaged file with a new snapshot. The alarm stays
 * for an hour after the replacement, because a disk that has damaged one file may damage another.
 * If each new snapshot is damaged too, the node pauses for longer and longer before it takes the
 * next one ({@link RepairAttempts}).
 */
final class SnapshotDamage {
    /** For how long the alarm stays after the snapshot was replaced, in ns. */
    static final long ALARM_TIME = 3_600_000_000_000L;

    /**
     * For how long a new snapshot must stay free of damage before the replacement counts as a
     * success, in ns. After a success, earlier failures are forgotten, so the next damaged snapshot
     * is replaced without a pause.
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
     * Returns whether the node must still wait before it replaces a damaged snapshot, because
     * several earlier replacements were damaged too. Call this in each iteration of the event loop,
     * even if no snapshot is damaged. The method also forgets the earlier replacements once
     * {@link #TRIAL_TIME} has passed without damage.
     */
    boolean pauses(long now) {
        if (damaged == null && now - mendedAt >= TRIAL_TIME) {
            replacements.reset();
        }
        return damaged != null && !hurried && !replacements.isDue(now);
    }

    /**
     * Lets the next replacement of a damaged snapshot begin at once, even if earlier replacements
     * have failed. Call this when a new snapshot is urgent, for example because the node is about
     * to stop and could not start again without one.
     */
    void hurry() {
        hurried = true;
    }

    /**
     * Records that the node has a new snapshot. If the previous snapshot was damaged, this counts
     * as an attempt to replace it, and the alarm stays for another {@link #ALARM_TIME}. Otherwise
     * the call has no effect.
     */
    void replaced(long now) {
        if (damaged != null) {
            hurried = false;
            replacements.made(now);
            mended(text.isEmpty() ? "" : text + "; a new snapshot has replaced it", now);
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
