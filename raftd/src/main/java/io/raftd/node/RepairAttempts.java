package io.raftd.node;

/**
 * Paces a repair that gets no further, such as one whose new files are as unreadable as the old.
 * The first {@value #AT_ONCE} attempts follow each other at once. Each later one waits for a pause,
 * which doubles from a second to five minutes. They never end, because the fault may pass, and the
 * node may have the only copy of its data in memory. Times are in ns.
 */
final class RepairAttempts {
    private static final int AT_ONCE = 3;
    private static final long FIRST_PAUSE = 1_000_000_000L;
    private static final long LONGEST_PAUSE = 300 * FIRST_PAUSE;

    private long attempts;
    private long lastAt;
    private long pause;

    /** Counts an attempt. */
    void made(long now) {
        lastAt = now;
        if (++attempts >= AT_ONCE) {
            pause = Math.min(LONGEST_PAUSE, Math.max(FIRST_PAUSE, 2 * pause));
        }
    }

    /** Forgets the attempts, so that the next needs no pause. */
    void reset() {
        attempts = 0;
        pause = 0;
    }

    boolean isDue(long now) {
        return pause == 0 || now - lastAt >= pause;
    }

    /** Returns whether the attempts that need no pause are used up. */
    boolean areExhausted() {
        return attempts >= AT_ONCE;
    }
}
