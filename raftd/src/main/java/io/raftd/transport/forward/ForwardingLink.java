package io.raftd.transport.forward;

import com.google.protobuf.InvalidProtocolBufferException;

import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameLimits;

/** A client connection from this node to another member. Use it only on the event loop. */
public interface ForwardingLink {
    /** Queues a request until the next flush. The link must be connected. */
    void request(Frame frame);

    void flush();

    void close();

    /** Receives the events of a link, which keeps reconnecting until it is closed. */
    interface Receiver {
        /** Reports a completed handshake, with the limits that the member has for requests. */
        void connected(FrameLimits limits);

        void received(Frame response) throws InvalidProtocolBufferException;

        /** Reports that the unanswered requests will get no response. */
        void disconnected();
    }
}
