package io.raftd.client;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Advice;

/**
 * Decides where to send a request and when to finish it. A driver does no I/O. Instead it returns
 * steps, such as "connect" or "send". The {@link RequestPipeline} performs each step and reports
 * the result to the driver. Times are in ns on a monotonic clock.
 */
interface RequestDriver {
    /** Returns the step to perform now. */
    RequestStep next(long now);

    /** Records that the request was queued on the connection to this endpoint. */
    void sent(Endpoint to, long now);

    /**
     * Returns whether this response is the node's last answer. Some requests get several answers.
     */
    default boolean isLastAnswer(Response response) {
        return !response.getInterim();
    }

    /** Returns when the request times out, given the deadline with which it began. */
    default long deadline(long initial) {
        return initial;
    }

    /** Handles an answer to the request. */
    void answered(Endpoint from, Response response, byte[] body, long now);

    /**
     * Records that the connection closed before the last answer.
     *
     * @param complete whether the node may have received the whole request
     */
    void lost(Endpoint from, boolean complete, Advice cause, long now);

    /**
     * Records that the caller has stopped waiting. The next step must be {@link RequestStep.End}.
     */
    void interrupted();

    /** Runs once, after the request has left the pipeline. */
    default void finished() {}
}
