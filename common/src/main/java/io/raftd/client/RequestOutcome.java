package io.raftd.client;

import io.raftd.protocol.ErrorCode;
import io.raftd.text.Advice;

import org.jspecify.annotations.Nullable;

/**
 * Combines the results of all attempts to send one request, and decides whether to retry.
 *
 * <p>A request is "in doubt" if it may have taken effect without the client knowing. Doubt arises
 * when an attempt is unanswered, is lost after sending, or is answered with UNKNOWN_OUTCOME. Reads
 * are never in doubt. If a request is still in doubt when it finishes, its outcome is unknown,
 * whatever the last answer was.
 *
 * <p>For a write, only the answers OK, NOT_FOUND and COMPARE_FAILED remove the doubt, because they
 * show that the cluster has executed the write. The cluster executes a write only once, however
 * often the write is sent, so such an answer is valid for all attempts. With
 * {@link RetryPolicy#IDEMPOTENT}, only OK removes the doubt, because an error says nothing about
 * earlier attempts.
 */
final class RequestOutcome {
    /** The state of the request after an attempt has ended. */
    enum Verdict {
        /** The request is finished. */
        FINAL,
        /** The request may be retried, at another node or later. */
        AGAIN,
        /** The session has expired, and the request has not taken effect. */
        EXPIRED
    }

    private final RetryPolicy policy;
    private int unanswered;
    private @Nullable Advice doubt;
    private boolean logged;
    private ErrorCode code = ErrorCode.UNREACHABLE;
    private Advice message = Advice.NONE;

    RequestOutcome(RetryPolicy policy) {
        this.policy = policy;
    }

    /** Records a new attempt. */
    void sent() {
        unanswered++;
    }

    /**
     * Records that an attempt will not be answered.
     *
     * @param complete whether the node may have received the whole request
     */
    Verdict lost(boolean complete, Advice cause) {
        unanswered--;
        if (complete && policy != RetryPolicy.READ) {
            doubt = cause;
            return policy == RetryPolicy.ONCE ? Verdict.FINAL : Verdict.AGAIN;
        }
        return Verdict.AGAIN;
    }

    /**
     * Records an answer.
     *
     * @param known the answer's error code, or null if this client does not recognize the code
     */
    Verdict answered(@Nullable ErrorCode known, Advice text) {
        unanswered--;
        if (known == null) {
            doubt = text.within("the answer has an unknown error code");
            return end(ErrorCode.FAILED, doubt);
        }
        return switch (known) {
            case OK, NOT_FOUND, COMPARE_FAILED -> {
                logged = known == ErrorCode.OK || policy != RetryPolicy.IDEMPOTENT;
                yield end(known, text);
            }
            // A follower only points to the leader, so the leader's own refusal stays the reason.
            case NOT_LEADER ->
                isLeadersRefusal(code)
                        ? Verdict.AGAIN
                        : again(ErrorCode.NO_LEADER, text.within("cannot reach the leader"));
            case NO_LEADER, NO_QUORUM, BUSY, NO_SPACE -> again(known, text);
            case STATE_FULL -> unanswered > 0 ? again(known, text) : end(known, text);
            case DENIED -> isWrite() && unanswered > 0 ? again(known, text) : end(known, text);
            case UNKNOWN_OUTCOME -> {
                doubt = text;
                yield policy == RetryPolicy.ONCE ? Verdict.FINAL : again(ErrorCode.NO_QUORUM, text);
            }
            case SESSION_EXPIRED -> {
                end(known, text);
                yield isInDoubt() ? Verdict.FINAL : Verdict.EXPIRED;
            }
            default -> end(known, text);
        };
    }

    private static boolean isLeadersRefusal(ErrorCode code) {
        return code == ErrorCode.NO_SPACE || code == ErrorCode.BUSY || code == ErrorCode.NO_QUORUM;
    }

    /** Finishes the request with a code from a node or from the client itself. */
    Verdict end(ErrorCode known, Advice text) {
        code = known;
        message = text;
        return Verdict.FINAL;
    }

    private Verdict again(ErrorCode known, Advice text) {
        end(known, text);
        return Verdict.AGAIN;
    }

    boolean isWrite() {
        return policy != RetryPolicy.READ;
    }

    private boolean isInDoubt() {
        return isWrite() && !logged && (doubt != null || unanswered > 0);
    }

    /** Returns whether at least one node has answered and all attempts have definitely failed. */
    boolean isRefused() {
        return code != ErrorCode.UNREACHABLE && doubt == null && unanswered == 0;
    }

    /** Returns the code to report if the request finishes now. The initial code is UNREACHABLE. */
    ErrorCode code() {
        return isInDoubt() ? ErrorCode.UNKNOWN_OUTCOME : code;
    }

    /**
     * Returns the last answer's message, or the reason why the outcome is unknown. The initial
     * message is empty.
     */
    Advice message() {
        if (!isInDoubt()) {
            return message;
        }
        return doubt == null ? Advice.of("the request was sent but not answered") : doubt;
    }
}
