package io.raftd.node;

/**
 * Decides when a node should try again to rewrite its lost or damaged files from its memory. Such a
 * repair can fail repeatedly, for example because the new files are as unreadable as the old ones.
 * The first {@value #AT_ONCE} attempts follow each other at once. Each later attempt comes after a
 * pause, which starts at one second and doubles up to five minutes. The attempts never end, because
 * the fault may pass, and the node may have the only copy of its data in memory. Times are in ns.
 */
final class RepairAttempts {
    private static final int AT_ONCE = 3;
    private static final long FIRST_PAUSE = 1_000_000_000L;
    private static final long LONGEST_PAUSE = 300 * FIRST_PAUSE;

    private long attempts;
    private long lastAt;
    private long pause;

    /** Records an attempt, and sets the pause before the next one. */
    void made(long now) {
        lastAt = now;
        if (++attempts >= AT_ONCE) {
            pause = Math.clamp(2 * pause, FIRST_PAUSE, LONGEST_PAUSE);
        }
    }

    /** Forgets all earlier attempts, so that the next {@value #AT_ONCE} attempts need no pause. */
    void reset() {
        attempts = 0;
        pause = 0;
    }

    boolean isDue(long now) {
        return pause == 0 || now - lastAt >= pause;
    }

    /**
     * Returns whether the first {@value #AT_ONCE} attempts have been made, so that each further one
     * must wait for a pause.
     */
    boolean areExhausted() {
        return attempts >= AT_ONCE;
    }
}
