package io.raftd.etcd.grpc;

import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;

import java.io.IOException;

/** Thrown when a gRPC call fails. It carries the call's status code and message. */
public final class GrpcException extends IOException {
    private static final long serialVersionUID = 1;

    private final RpcCode code;
    private final String statusCause;

    public GrpcException(RpcCode code, String message) {
        this(new RpcStatus(code, message));
    }

    public GrpcException(RpcStatus status) {
        super(status.message());
        code = status.code();
        statusCause = status.cause();
    }

    public RpcStatus status() {
        return new RpcStatus(code, String.valueOf(getMessage()), statusCause);
    }
}
