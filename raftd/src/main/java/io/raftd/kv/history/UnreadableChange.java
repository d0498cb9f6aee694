package io.raftd.kv.history;

import java.io.IOException;
import java.io.Serial;

/**
 * Thrown if a change (a put or deletion of a key) cannot be read from the files that hold the
 * history of changes. The change is missing or damaged, or the disk reports an error.
 */
final class UnreadableChange extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    final long position;

    /**
     * Whether the change's bytes are missing from the files, as opposed to damaged or unreadable.
     */
    final boolean absent;

    private boolean leftOut;
    private long referrer = -1;

    UnreadableChange(long position, String reason) {
        this(position, reason, false);
    }

    private UnreadableChange(long position, String reason, boolean absent) {
        super("cannot read the history at byte " + Math.max(0, position) + ": " + reason);
        this.position = position;
        this.absent = absent;
    }

    static UnreadableChange leftOut(long position) {
        UnreadableChange e =
                new UnreadableChange(position, "the record was not stored because a disk was full");
        e.leftOut = true;
        return e;
    }

    /**
     * Returns whether the change is missing because raftd 1.2.0 deleted it on purpose, so that the
     * failure is no sign of damage. When a node of that release had a full disk, it deleted its
     * oldest changes, except those that {@linkplain #neededBy later changes needed}.
     */
    boolean isLeftOut() {
        return leftOut;
    }

    /** Notes that a change at {@code revision} refers to this one, and returns this exception. */
    UnreadableChange neededBy(long revision) {
        referrer = revision;
        return this;
    }

    /** Returns the revision that was passed to {@link #neededBy}, or -1. */
    long referrer() {
        return referrer;
    }

    static UnreadableChange absent(long position) {
        return new UnreadableChange(position, "a history file is missing or truncated", true);
    }
}
