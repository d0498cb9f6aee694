package io.raftd.etcd.server;

import io.raftd.capacity.work.Quota;
import io.raftd.etcd.grpc.GrpcException;

/** Encodes a {@link io.raftd.etcd.rpc.LargeMessage} into a call's output, piece by piece. */
interface PieceEncoder {
    /** Encodes as much as the quota allows. Returns whether the message is complete. */
    boolean encode(Quota quota) throws GrpcException;

    /** Returns whether the output has a part of the message. */
    boolean hasBegun();
}
