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

    UnreadableChange(long position, String reason) {
        this(position, reason, false);
    }

    private UnreadableChange(long position, String reason, boolean absent) {
        super("cannot read the history at byte " + Math.max(0, position) + ": " + reason);
        this.position = position;
        this.absent = absent;
    }

    static UnreadableChange absent(long position) {
        return new UnreadableChange(position, "its file is missing or cut off", true);
    }
}
