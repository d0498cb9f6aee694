package io.raftd.etcd.rpc;

/**
 * The final status of a gRPC or JSON call. etcd's clients recognize an error by its message as well
 * as its code.
 */
public record RpcStatus(RpcCode code, String message) {
    public static final RpcStatus OK = new RpcStatus(RpcCode.OK, "");

    public boolean isOk() {
        return code == RpcCode.OK;
    }
}
