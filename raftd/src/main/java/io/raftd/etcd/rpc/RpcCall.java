package io.raftd.etcd.rpc;

import com.google.protobuf.Message;

import io.raftd.capacity.work.Job;

import org.jspecify.annotations.Nullable;

/**
 * One gRPC or JSON call, as seen by the service that answers it. The transport (the HTTP layer)
 * flushes the responses, enforces the deadline, and limits the number of open calls and the bytes
 * of their requests. A call that has ended ignores {@link #send} and {@link #close}.
 */
public interface RpcCall {
    /** Returns the called method. It is the same instance as in {@link RpcApi#methods}. */
    RpcMethod method();

    /**
     * Returns the value of a metadata entry, or null. The name must be in lower case, such as
     * {@code hasleader}.
     */
    @Nullable
    String metadata(String name);

    /** Returns true until the call is closed or cancelled. */
    boolean isOpen();

    /**
     * Returns whether a stream has space for a response of about this size now. If the result is
     * false, {@link RpcListener#onSpace} is called once when there is space. If the client keeps
     * reading, there will eventually be space for a response of any size.
     */
    boolean hasSpace(int bytes);

    /**
     * Queues a response, even if there is no space. If the node's limit for unread responses is
     * exceeded, the transport cancels calls.
     */
    void send(Message response);

    /**
     * Keeps the request charged to its client until the returned action runs, even if the call ends
     * first. For work that refers to the request and cannot be cancelled.
     */
    Runnable holdMemory();
    /** Queues a response whose field number {@code field} has elements that others get too. */
    void send(Message head, int field, SharedElements elements);

    /**
     * Sends a response piece by piece, as fast as the client reads. Until it is queued whole, the
     * call has no space, nothing else may be sent, and {@link #close} cuts the response off.
     *
     * @param ended runs when the response is queued whole or the call has ended, perhaps at once
     */
    void send(LargeMessage response, Runnable ended);

    /** Runs a job in the lane of the call's connection, even if the call ends meanwhile. */
    void submit(Job job);

    /** Pauses or resumes the delivery of a bidirectional call's requests. */
    void pauseInput(boolean paused);

    /** Ends the call after the queued responses. */
    void close(RpcStatus status);

    /** Sends the last response and ends the call successfully. */
    default void reply(Message response) {
        send(response);
        close(RpcStatus.OK);
    }
}
