package io.raftd.node.port;

import java.io.Serial;

/**
 * Thrown when the disk fails or the data directory must not be used. The node then stops. The
 * message names the file, the offset and the remedy.
 */
public final class StorageFailure extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The kind of failure, which determines the daemon's exit code. */
    public enum Kind {
        /** Another process has locked the directory. */
        IN_USE,
        /** Stored data is corrupt. */
        CORRUPT,
        /** The directory belongs to another node or cluster. */
        FOREIGN,
        /** The directory belongs to a replica that the cluster has removed. */
        REMOVED,
        /** A write or fsync failed. */
        FAILED
    }

    private final Kind kind;

    public StorageFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public StorageFailure(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
