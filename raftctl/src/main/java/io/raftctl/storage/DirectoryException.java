package io.raftctl.storage;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import io.raftd.text.Steps;

import java.util.List;

/** Reports that a data directory or a snapshot file cannot be used. */
public final class DirectoryException extends CodedException {
    /**
     * Creates the exception.
     *
     * @param code NOT_FOUND if the path is missing, FAILED after an I/O or permission error, or
     *     REFUSED if the directory is in use or is not in the state that the operation needs
     */
    public DirectoryException(ErrorCode code, String message, String... next) {
        this(code, message, List.of(), next);
    }

    /** Creates an exception with lines that explain the message. */
    public DirectoryException(
            ErrorCode code, String message, List<String> details, String... next) {
        this(code, message, details, Steps.prose(next));
    }

    public DirectoryException(
            ErrorCode code, String message, List<String> details, List<Step> next) {
        super(code, message, details, next);
    }
}
