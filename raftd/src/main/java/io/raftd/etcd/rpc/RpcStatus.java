package io.raftd.etcd.rpc;

/**
 * The final status of a gRPC or JSON call. etcd's clients recognize an error by its message as well
 * as its code.
 *
 * @param cause what raftd adds to a message that must stay as etcd's, such as the limit that was
 *     reached; or empty. It travels beside the message.
 */
public record RpcStatus(RpcCode code, String message, String cause) {
    public static final RpcStatus OK = new RpcStatus(RpcCode.OK, "");

    /** Refuses a call that may succeed later. Use it {@link #because} of a limit. */
    public static final RpcStatus BUSY =
            new RpcStatus(RpcCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    public RpcStatus(RpcCode code, String message) {
        this(code, message, "");
    }

    public RpcStatus because(String newCause) {
        return new RpcStatus(code, message, newCause);
    }

    public boolean isBusy() {
        return because("").equals(BUSY);
    }

    public boolean isOk() {
        return code == RpcCode.OK;
    }
}
