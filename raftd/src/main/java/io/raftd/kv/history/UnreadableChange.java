package io.raftd.kv.history;

import java.io.IOException;
import java.io.Serial;

/**
 * Thrown if a change cannot be read from the history's files, because it is missing or damaged, or
 * because the disk reports an error.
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
    private long borrower = -1;

    UnreadableChange(long position, String reason) {
        this(position, reason, false);
    }

    private UnreadableChange(long position, String reason, boolean absent) {
        super("cannot read the history at byte " + Math.max(0, position) + ": " + reason);
        this.position = position;
        this.absent = absent;
    }

    static UnreadableChange leftOut(long position) {
        UnreadableChange e = new UnreadableChange(position, "a disk had no space for it");
        e.leftOut = true;
        return e;
    }

    /**
     * Returns whether the change is missing because release 1.2.0 dropped it on purpose. If so, the
     * failure is no sign of damage to the files. When a node of that release had a full disk, it
     * deleted its oldest changes, and kept only those that held the old values of later changes.
     */
    boolean isLeftOut() {
        return leftOut;
    }

    /**
     * Records that the change was being read because a later change, at {@code revision}, refers to
     * it for its old value. Returns this exception.
     */
    UnreadableChange neededBy(long revision) {
        borrower = revision;
        return this;
    }

    /**
     * Returns the revision of the later change that needed this one for its old value, or -1 if
     * this change was read for its own sake.
     */
    long borrower() {
        return borrower;
    }

    static UnreadableChange absent(long position) {
        return new UnreadableChange(position, "its file is missing or cut off", true);
    }
}
