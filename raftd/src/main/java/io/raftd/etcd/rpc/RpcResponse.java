package io.raftd.etcd.rpc;

import com.google.protobuf.Message;

/** A response of any size. */
public sealed interface RpcResponse permits RpcResponse.Small, LargeMessage {
    /** A response that is in memory as a whole. */
    record Small(Message message) implements RpcResponse {}
}
