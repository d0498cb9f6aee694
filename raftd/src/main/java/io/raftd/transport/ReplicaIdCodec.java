package io.raftd.transport;

import com.google.protobuf.ByteString;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.Uuids;
import io.raftd.raft.model.ReplicaId;
import io.raftd.transport.wire.Replica;

/**
 * Decodes a replica id from its two wire fields, the node id and the disk id (the random id of the
 * node's data directory).
 */
final class ReplicaIdCodec {

    private ReplicaIdCodec() {}

    static Replica wire(ReplicaId replica) {
        return Replica.newBuilder()
                .setNode(replica.node())
                .setDisk(Uuids.bytes(replica.disk()))
                .build();
    }

    static ReplicaId replica(Replica wire) {
        return replica(wire.getNode(), wire.getDisk());
    }

    /** Returns the address, or throws IllegalArgumentException unless a member can have it. */
    static String address(String text) {
        Endpoint.parseStored(text);
        return text;
    }

    /** Throws IllegalArgumentException unless both parts are well-formed. */
    static ReplicaId replica(String node, ByteString disk) {
        return new ReplicaId(NodeId.parse(node), Uuids.uuid(disk));
    }
}
