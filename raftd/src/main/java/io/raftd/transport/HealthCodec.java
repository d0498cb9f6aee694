package io.raftd.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.EventExchange.Offer;
import io.raftd.node.port.EventExchange.Position;
import io.raftd.node.port.PeerHealth;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.raft.model.Member;
import io.raftd.transport.wire.Copies;
import io.raftd.transport.wire.Health;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link PeerHealth} and an {@link Offer} to and from a MESSAGE frame that has only a
 * body.
 */
final class HealthCodec {
    /** Enough for every member of a joint configuration, and the largest offer. */
    private static final int MAX_BYTES = 128 << 10;

    private HealthCodec() {}

    static Frame encode(PeerHealth health, @Nullable Offer offer) {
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
        if (offer != null) {
            wire.setCopies(wire(offer));
        }
        return Frame.of(FrameKind.MESSAGE, 0, Frame.EMPTY, wire.build().toByteArray());
    }

    private static Copies.Builder wire(Offer offer) {
        Copies.Builder wire = Copies.newBuilder();
        offer.held()
                .forEach((disk, end) -> wire.addHeldBuilder()
                        .setDisk(Uuids.bytes(disk))
                        .setSeq(end.seq())
                        .setTimeMs(end.timeMs()));
        offer.events().forEach(event -> wire.addEvents(ByteString.copyFrom(event)));
        return wire;
    }

    private static Offer offer(Copies wire) {
        Map<UUID, Position> held = new HashMap<>();
        for (Copies.Position end : wire.getHeldList()) {
            held.put(Uuids.uuid(end.getDisk()), new Position(end.getSeq(), end.getTimeMs()));
        }
        return new Offer(
                held, wire.getEventsList().stream().map(ByteString::toByteArray).toList());
    }

    /** Passes on the frame's offer, if any. Throws IllegalArgumentException if it is malformed. */
    static PeerHealth decode(Frame frame, Consumer<Offer> offered) {
        if (frame.body().length > MAX_BYTES) {
            throw new IllegalArgumentException("the health report is too large: "
                    + frame.body().length + " bytes; the limit is " + MAX_BYTES);
        }
        try {
            Health wire = Health.parseFrom(frame.body());
            if (wire.hasCopies()) {
                offered.accept(offer(wire.getCopies()));
            }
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
