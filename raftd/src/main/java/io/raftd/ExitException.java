package io.raftd;

import java.io.Serial;
import java.util.concurrent.ExecutionException;

/**
 * Makes the process exit with a given code. The message tells the operator what went wrong and how
 * to fix it.
 */
final class ExitException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    ExitException(ExitCode code, String message) {
        super(message);
        this.code = code;
    }

    static ExitException usage(String message) {
        return new ExitException(ExitCode.USAGE, message);
    }

    /**
     * Returns the cause of a task's failure as an unchecked exception. If the cause is an Error,
     * throws it instead.
     */
    static RuntimeException unwrapped(ExecutionException e) {
        Throwable cause = e.getCause();
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException thrown ? thrown : new IllegalStateException(cause);
    }

    ExitCode code() {
        return code;
    }
}
