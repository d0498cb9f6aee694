package io.raftd.storage.snapshot;

import java.io.IOException;
import java.io.Serial;

/** Thrown when a snapshot fails verification. Carries the file offset and the reason. */
public final class DamagedSnapshotException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final long offset;
    private final String reason;

    DamagedSnapshotException(long offset, String reason) {
        super("offset " + offset + ": " + reason);
        this.offset = offset;
        this.reason = reason;
    }

    /** Returns the byte offset of the damage in the file. */
    public long offset() {
        return offset;
    }

    public String reason() {
        return reason;
    }
}
