package io.raftd.kv.history;

import java.io.IOException;
import java.io.Serial;

/** Thrown for a change that the files do not give back as it was written. */
final class UnreadableChange extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    final long position;

    /** Whether nothing is stored there, rather than something wrong. */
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

    /** Returns whether an excerpt has left the change out, which is no damage. */
    boolean isLeftOut() {
        return leftOut;
    }

    /** Notes the revision that borrows from the change, and returns this exception. */
    UnreadableChange neededBy(long revision) {
        borrower = revision;
        return this;
    }

    /** Returns the revision that needed the change as its lender, or -1. */
    long borrower() {
        return borrower;
    }

    static UnreadableChange absent(long position) {
        return new UnreadableChange(position, "its file is missing or cut off", true);
    }
}
