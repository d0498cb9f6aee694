package io.raftd.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Advice;

import java.util.List;

/**
 * The result of a client request.
 *
 * @param message a human-readable explanation, empty on success
 * @param response the node's response, empty if no node gave a definite answer
 * @param body the body of the response
 * @param causes the reason why each endpoint failed, empty if a node served the request
 * @param advice the parts of {@code message}: the problem, and the steps that solve it
 */
public record Outcome(
        ErrorCode code,
        String message,
        Response response,
        ByteString body,
        List<EndpointCause> causes,
        Advice advice) {

    /** Returns whether the request succeeded. */
    public boolean ok() {
        return code == ErrorCode.OK;
    }

    /**
     * Returns whether the request failed for a reason that may pass by itself, such as an outage.
     */
    public boolean isTemporary() {
        return switch (code) {
            case UNREACHABLE, NO_LEADER, NO_QUORUM, NOT_LEADER, UNKNOWN_OUTCOME -> true;
            case BUSY, NO_SPACE, SESSION_EXPIRED, REMOVED -> true;
            default -> response.getRejection().getCause() == Rejection.Cause.SLOW_READER;
        };
    }

    static Outcome answered(ErrorCode code, Response response, byte[] body) {
        ByteString wrapped = UnsafeByteOperations.unsafeWrap(body);
        return new Outcome(
                code, response.getMessage(), response, wrapped, List.of(), WireAdvice.of(response));
    }

    static Outcome of(ErrorCode code, Advice why, List<EndpointCause> causes) {
        return new Outcome(
                code, why.toString(), Response.getDefaultInstance(), ByteString.EMPTY, causes, why);
    }
}
