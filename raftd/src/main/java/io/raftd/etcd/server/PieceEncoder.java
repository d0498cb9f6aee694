package io.raftd.etcd.server;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.grpc.GrpcException;

/** Encodes a {@link io.raftd.etcd.rpc.LargeMessage} into a call's output, piece by piece. */
interface PieceEncoder {
    /** Encodes as much as the budget allows. Returns whether the message is complete. */
    boolean encode(WorkBudget budget) throws GrpcException;

    /** Returns whether the output has a part of the message. */
    boolean hasBegun();
}
