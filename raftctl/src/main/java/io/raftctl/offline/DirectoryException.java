package io.raftctl.offline;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;

/** A data directory, or a file, could not be looked at. */
public final class DirectoryException extends CodedException {
    /** Why not. */
    public enum Kind {
        /** A running node holds it. */
        IN_USE(ErrorCode.REFUSED),
        /** There is none. */
        MISSING(ErrorCode.NOT_FOUND),
        /** It is not the expected one, or not as it was, or not empty where it must be. */
        UNFIT(ErrorCode.REFUSED),
        /** The disk, or a permission. */
        UNREADABLE(ErrorCode.FAILED);

        private final ErrorCode code;

        Kind(ErrorCode code) {
            this.code = code;
        }
    }

    private final Kind kind;

    public DirectoryException(Kind kind, String message) {
        super(kind.code, message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
