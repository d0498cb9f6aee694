package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;

/**
 * An expected error that carries its {@link ErrorCode}. When a command throws this exception,
 * raftctl prints the message without a stack trace and exits with the matching exit code.
 *
 * <p>Most commands throw {@link Failure}. Other subclasses report errors, such as a corrupt file,
 * that callers must distinguish from a failed request.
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
