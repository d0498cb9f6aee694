package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;

/**
 * An expected error that carries its {@link ErrorCode}. When a verb throws one, raftctl prints the
 * message without a stack trace and exits with the matching exit code.
 *
 * <p>Most verbs throw {@link Failure}. A feature defines its own subclass for errors that callers
 * must distinguish from a failed request, such as a corrupt file.
 */
public abstract class CodedException extends RuntimeException {
    private final ErrorCode code;

    protected CodedException(ErrorCode code, String message) {
        super(message);
        this.code = code;
    }

    public final ErrorCode code() {
        return code;
    }
}
