package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import java.util.List;

/**
 * An expected error that carries its {@link ErrorCode}. When a command throws this exception,
 * raftctl prints the message without a stack trace and exits with the matching exit code.
 *
 * <p>Most commands throw {@link Failure}. Other subclasses exist so that callers can distinguish
 * certain errors, such as a corrupt file, from a failed request.
 */
public abstract class CodedException extends RuntimeException {
    private final ErrorCode code;
    private final transient List<String> details;
    private final transient List<Step> next;

    protected CodedException(
            ErrorCode code, String message, List<String> details, List<Step> next) {
        super(message);
        this.code = code;
        this.details = List.copyOf(details);
        this.next = List.copyOf(next);
    }

    /** Returns the lines that are printed between the message and the advice. */
    public final List<String> details() {
        return details;
    }

    /** Returns the steps of advice that are printed after {@code next:}. */
    public final List<Step> next() {
        return next;
    }

    public final ErrorCode code() {
        return code;
    }
}
