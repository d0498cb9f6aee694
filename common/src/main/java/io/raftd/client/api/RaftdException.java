package io.raftd.client.api;

import com.google.protobuf.ByteString;

import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Advice;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * Thrown when a request to the cluster has failed and the client will not retry it any more. A
 * write that fails with {@link ErrorCode#UNKNOWN_OUTCOME} may have taken effect, or may still take
 * effect later. A write that fails with any other code has changed nothing.
 */
public class RaftdException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;
    private final transient Outcome outcome;

    RaftdException(Outcome outcome) {
        super(describe(outcome));
        this.code = outcome.code();
        this.outcome = outcome;
    }

    static RaftdException of(Outcome outcome) {
        return outcome.response().getRejection().getCause() == Rejection.Cause.COMPACTED
                ? new CompactedException(outcome)
                : new RaftdException(outcome);
    }

    static RaftdException of(ErrorCode code, String message) {
        return of(new Outcome(
                code,
                message,
                Response.getDefaultInstance(),
                ByteString.EMPTY,
                List.of(),
                Advice.of(message)));
    }

    /** Unwraps the failure of a future. */
    static RaftdException of(Throwable failure) {
        boolean wrapped =
                failure instanceof CompletionException || failure instanceof ExecutionException;
        Throwable cause = wrapped ? failure.getCause() : failure;
        if (cause instanceof RaftdException known) {
            return known;
        }
        RaftdException unexpected = of(ErrorCode.FAILED, "unexpected failure: " + cause);
        unexpected.initCause(cause);
        return unexpected;
    }

    private static String describe(Outcome outcome) {
        StringBuilder text = new StringBuilder(outcome.message());
        if (outcome.code() == ErrorCode.UNREACHABLE) {
            outcome.causes().forEach(at -> text.append("; " + at.endpoint() + ": " + at.cause()));
        }
        return text.toString();
    }

    /** Returns the same failure with the stack trace of the current thread. */
    RaftdException copy() {
        return getCause() == null ? of(outcome) : this;
    }

    /** Returns the kind of failure. */
    public ErrorCode code() {
        return code;
    }

    /**
     * Returns whether the cluster refused a write because the write required a lock that is no
     * longer held. See {@link RaftdClient#fenced(HeldLock)}.
     */
    public boolean isLockLost() {
        return outcome.response().getRejection().getCause() == Rejection.Cause.LOCK_LOST;
    }

    /** Returns the details, such as the cause at each endpoint. */
    public Outcome outcome() {
        return outcome;
    }
}
