package io.raftd.etcd.rpc;

import com.google.protobuf.Message;

import org.jspecify.annotations.Nullable;

/**
 * One call, as its service sees it. The transport flushes the responses, enforces the deadline, and
 * limits the number of open calls and the bytes of their requests. A call that has ended ignores
 * {@link #send} and {@link #close}.
 */
public interface RpcCall {
    /** Returns the called method. It is the same instance as in {@link RpcApi#methods}. */
    RpcMethod method();

    /** Returns the metadata with a lower-case name such as {@code hasleader}, or null. */
    @Nullable
    String metadata(String name);

    /** Returns the time from the call's start to its deadline, or 0 if it has no deadline. */
    long timeoutMillis();

    /** Returns true until the call is closed or cancelled. */
    boolean isOpen();

    /**
     * Returns whether a stream should send a response of about this size now. After false, the
     * listener gets {@link RpcListener#onRoom} once. If the client keeps reading, there will
     * eventually be room for a response of any size.
     */
    boolean hasRoom(int bytes);

    /**
     * Queues a response, even if there is no room. If the node's limit for unread responses is
     * exceeded, the transport cancels calls.
     */
    void send(Message response);

    /** Holds back the further requests of a bidirectional call, or delivers them again. */
    void pauseInput(boolean paused);

    /** Ends the call after the queued responses. */
    void close(RpcStatus status);

    /** Sends the last response and ends the call successfully. */
    default void reply(Message response) {
        send(response);
        close(RpcStatus.OK);
    }
}
