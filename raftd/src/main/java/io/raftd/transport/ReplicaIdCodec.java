package io.raftd.transport;

import com.google.protobuf.ByteString;

import io.raftd.protocol.NodeId;
import io.raftd.protocol.Uuids;
import io.raftd.raft.model.ReplicaId;

/**
 * Decodes a replica id from its two wire fields, the node id and the disk id (the random id of the
 * node's data directory).
 */
final class ReplicaIdCodec {
    private ReplicaIdCodec() {}

    /** Throws IllegalArgumentException unless both parts are well-formed. */
    static ReplicaId replica(String node, ByteString disk) {
        return new ReplicaId(NodeId.parse(node), Uuids.uuid(disk));
    }
}
