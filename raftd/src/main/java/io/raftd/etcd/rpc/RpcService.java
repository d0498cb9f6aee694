package io.raftd.etcd.rpc;

/** Serves the gRPC or JSON calls that arrive on one client connection. */
@FunctionalInterface
public interface RpcService {
    /**
     * Starts a call, before its first request has arrived. The service may close the call at once.
     *
     * @return the receiver of the call's requests
     */
    RpcListener start(RpcCall call);

    /** Reports that the connection has closed. Its open calls have already been cancelled. */
    default void disconnected() {}
}
