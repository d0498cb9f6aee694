package io.raftd.transport;

import com.google.protobuf.InvalidProtocolBufferException;

import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameLimits;

/**
 * A connection over which this node forwards client requests to another member of the cluster. That
 * member treats this node as a client. Use the link only on the event loop.
 */
public interface ForwardingLink {
    /** Queues a request until the next flush. The link must be connected. */
    void request(Frame frame);

    void flush();

    void close();

    /**
     * Receives a link's responses and connection events. A link keeps reconnecting until it is
     * closed, so it can connect and disconnect many times.
     */
    interface Receiver {
        /**
         * Reports a completed handshake. {@code limits} holds the member's size limits for
         * requests.
         */
        void connected(FrameLimits limits);

        void received(Frame response) throws InvalidProtocolBufferException;

        /**
         * Reports that the link is down. Requests that are still unanswered will get no response.
         */
        void disconnected();
    }
}
