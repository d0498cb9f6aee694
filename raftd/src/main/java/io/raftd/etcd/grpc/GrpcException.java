package io.raftd.etcd.grpc;

import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;

import java.io.IOException;

/** Thrown when a gRPC call fails. It carries the call's status code and message. */
public final class GrpcException extends IOException {
    private static final long serialVersionUID = 1;

    private final RpcCode code;

    public GrpcException(RpcCode code, String message) {
        super(message);
        this.code = code;
    }

    public RpcStatus status() {
        return new RpcStatus(code, String.valueOf(getMessage()));
    }
}
