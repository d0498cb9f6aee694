package io.raftd.transport;

import com.google.protobuf.InvalidProtocolBufferException;

import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.PeerHealth;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.raft.model.Member;
import io.raftd.transport.wire.Health;

import java.util.stream.Collectors;

/** Converts a {@link PeerHealth} to and from a MESSAGE frame that has only a body. */
final class HealthCodec {
    /** Enough for every member of a joint configuration. */
    private static final int MAX_BYTES = 128 << 10;

    private HealthCodec() {}

    static Frame encode(PeerHealth health) {
        Health.Builder wire = Health.newBuilder()
                .setDiskStalled(health.diskStalled())
                .setFsyncNs(health.fsyncTime())
                .setDiskAlone(health.capacity().alone())
                .setDiskShared(health.capacity().shared())
                .addAllUnreached(health.unreached().stream().map(Uuids::bytes).toList());
        health.connections()
                .forEach(m -> wire.addConnectionsBuilder()
                        .setReplica(ReplicaIdCodec.wire(m.replica()))
                        .setAddress(m.address()));
        return Frame.of(FrameKind.MESSAGE, 0, Frame.EMPTY, wire.build().toByteArray());
    }

    /** Throws IllegalArgumentException if the frame is malformed. */
    static PeerHealth decode(Frame frame) {
        if (frame.body().length > MAX_BYTES) {
            throw new IllegalArgumentException("a report of health has " + frame.body().length
                    + " bytes; the limit is " + MAX_BYTES);
        }
        try {
            Health wire = Health.parseFrom(frame.body());
            return new PeerHealth(
                    wire.getDiskStalled(),
                    wire.getFsyncNs(),
                    wire.getDiskAlone() > 0 && wire.getDiskShared() > 0
                            ? new DiskCapacity(wire.getDiskAlone(), wire.getDiskShared())
                            : DiskCapacity.UNKNOWN,
                    wire.getUnreachedList().stream().map(Uuids::uuid).collect(Collectors.toSet()),
                    wire.getConnectionsList().stream()
                            .map(c -> new Member(
                                    ReplicaIdCodec.replica(c.getReplica()),
                                    ReplicaIdCodec.address(c.getAddress())))
                            .toList());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
