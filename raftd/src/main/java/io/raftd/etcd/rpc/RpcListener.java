package io.raftd.etcd.rpc;

import com.google.protobuf.Message;

/**
 * Receives the events of one gRPC or JSON call, on behalf of the service that answers the call. No
 * event follows {@link RpcCall#close} or {@link #onCancel}, and no event is delivered from within a
 * method of {@link RpcCall}.
 */
@FunctionalInterface
public interface RpcListener {
    /**
     * Receives a request of the method's type. Only a bidirectional call has more than one request.
     */
    void onRequest(Message request);

    /**
     * Returns what {@link #onRequest} costs, in the unit of
     * {@link io.raftd.capacity.work.WorkBudget}. A stream can bring thousands of requests at once.
     * If they have a cost, they are delivered in slices of the connection's lane. Otherwise they
     * are delivered as they arrive.
     */
    default int requestWork() {
        return 0;
    }

    /** Reports that a bidirectional call has no more requests. The call stays open. */
    default void onHalfClose() {}

    /**
     * Reports that the call has space for another response, after {@link RpcCall#hasSpace} has
     * returned false.
     */
    default void onSpace() {}

    /** Reports to a stream that the users or roles have changed. */
    default void onRightsChanged() {}

    /**
     * Reports that the transport has ended the call: the client cancelled it, sent an invalid
     * message or disconnected, the deadline passed, or the node is stopping.
     */
    default void onCancel() {}
}
