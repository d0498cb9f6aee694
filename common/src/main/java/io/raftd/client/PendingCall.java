package io.raftd.client;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that a {@link RequestPipeline} keeps for one request until the request finishes. */
final class PendingCall {
    final RequestDriver driver;
    final Request.Builder request;
    final byte[] body;
    final RetryPolicy policy;

    /** The System.nanoTime value at which the request times out. */
    final long deadline;

    /** The attempts that await an answer. There is at most one per connection. */
    final List<Attempt> attempts = new ArrayList<>(1);

    /** The frame id shared by all attempts. It is a Long, so that map lookups need no boxing. */
    Long id = 0L;

    /**
     * The session of a write, or null before the first attempt. Retries use the same session and
     * sequence number, so that the cluster can detect duplicates.
     */
    @Nullable
    ClientSession session;

    long sequence;
    boolean sent;
    boolean finished;

    /** The node that answered last, or null. */
    @Nullable
    Endpoint answeredBy;

    /** The callback to run when the request has finished. It is null for a blocking request. */
    @Nullable
    Runnable whenFinished;

    /** One transmission of the request. Its frame ends at {@code endOffset} in the stream. */
    record Attempt(NodeConnection connection, long endOffset, long sentAt) {}

    PendingCall(RequestDriver driver, Request.Builder request, byte[] body, long deadline) {
        this.driver = driver;
        this.request = request;
        this.body = body;
        this.policy = RetryPolicy.of(request);
        this.deadline = deadline;
    }

    /** Returns the index of the attempt on this connection, or -1. */
    int attemptOn(NodeConnection connection) {
        int index = attempts.size() - 1;
        while (index >= 0 && attempts.get(index).connection() != connection) {
            index--;
        }
        return index;
    }
}
