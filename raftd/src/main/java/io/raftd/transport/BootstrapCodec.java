package io.raftd.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.ReplicaId;
import io.raftd.transport.wire.Admitted;
import io.raftd.transport.wire.BootstrapHeader;
import io.raftd.transport.wire.Bootstrapped;
import io.raftd.transport.wire.Greeting;
import io.raftd.transport.wire.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts bootstrap messages to and from frames of kind BOOTSTRAP. These messages help a node that
 * has no data to form or join a cluster. A frame's header is the protobuf message
 * {@link BootstrapHeader}. The frame's body is either empty or holds the cluster's first log entry.
 */
final class BootstrapCodec {
    private BootstrapCodec() {}

    static Frame encode(BootstrapMessage message) {
        return switch (message) {
            case BootstrapMessage.OfAutopilot m -> frame(AutopilotCodec.encode(m), Frame.EMPTY);
            case BootstrapMessage.Greeting m ->
                frame(BootstrapHeader.newBuilder().setGreeting(toWire(m)).build(), Frame.EMPTY);
            case BootstrapMessage.Bootstrapped m -> {
                Entry genesis = m.genesis();
                byte[] body = new byte[genesis.length()];
                System.arraycopy(genesis.buffer(), genesis.offset(), body, 0, body.length);
                Bootstrapped.Builder wire =
                        Bootstrapped.newBuilder().setCluster(Uuids.bytes(m.cluster()));
                yield frame(BootstrapHeader.newBuilder().setBootstrapped(wire).build(), body);
            }
            case BootstrapMessage.Admitted m -> {
                Admitted.Builder wire = Admitted.newBuilder()
                        .setCluster(Uuids.bytes(m.cluster()))
                        .setAdmitted(ReplicaIdCodec.wire(m.admitted()));
                yield frame(BootstrapHeader.newBuilder().setAdmitted(wire).build(), Frame.EMPTY);
            }
        };
    }

    private static Greeting.Builder toWire(BootstrapMessage.Greeting greeting) {
        Greeting.Builder wire = Greeting.newBuilder()
                .addAllBootstrap(greeting.bootstrap())
                .setMissed(greeting.missed());
        if (greeting.cluster() != null) {
            wire.setCluster(Uuids.bytes(greeting.cluster()));
        }
        for (ReplicaId r : greeting.heard()) {
            wire.addHeard(ReplicaIdCodec.wire(r));
        }
        return wire;
    }

    private static Frame frame(BootstrapHeader header, byte[] body) {
        return Frame.of(FrameKind.BOOTSTRAP, 0, header.toByteArray(), body);
    }

    /**
     * Decodes a frame. If the frame is invalid, throws IllegalArgumentException with the reason.
     */
    static BootstrapMessage decode(Frame frame, ReplicaId from, String address) {
        try {
            BootstrapHeader wire = BootstrapHeader.parseFrom(frame.header());
            return switch (wire.getKindCase()) {
                case GREETING -> greeting(wire.getGreeting(), from, address);
                case BOOTSTRAPPED ->
                    bootstrapped(wire.getBootstrapped(), frame.body(), from, address);
                case ADMITTED -> admitted(wire.getAdmitted(), from, address);
                case APPLICATION -> AutopilotCodec.decode(wire.getApplication(), from, address);
                case REFERRAL -> AutopilotCodec.decode(wire.getReferral(), from, address);
                case KIND_NOT_SET ->
                    throw new IllegalArgumentException(
                            "this release does not support this kind of bootstrap message");
            };
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("bootstrap header: " + e.getMessage(), e);
        }
    }

    private static BootstrapMessage greeting(Greeting wire, ReplicaId from, String address) {
        ByteString id = wire.getCluster();
        @Nullable UUID cluster = id.isEmpty() ? null : Uuids.uuid(id);
        List<ReplicaId> heard = new ArrayList<>();
        for (Replica r : wire.getHeardList()) {
            heard.add(ReplicaIdCodec.replica(r));
        }
        return new BootstrapMessage.Greeting(
                from,
                address,
                cluster,
                List.copyOf(wire.getBootstrapList()),
                List.copyOf(heard),
                wire.getMissed());
    }

    private static BootstrapMessage admitted(Admitted wire, ReplicaId from, String address) {

        return new BootstrapMessage.Admitted(
                from,
                address,
                Uuids.uuid(wire.getCluster()),
                ReplicaIdCodec.replica(wire.getAdmitted()));
    }

    private static BootstrapMessage bootstrapped(
            Bootstrapped wire, byte[] body, ReplicaId from, String address) {
        UUID cluster = Uuids.uuid(wire.getCluster());
        Entry genesis = RecordCodec.at(body, 0);
        if (genesis.length() != body.length) {
            throw new IllegalArgumentException("more than one entry in a bootstrap message");
        }
        if (genesis.index() != 1 || genesis.previousCrc() != Entry.chainSeed(cluster)) {
            throw new IllegalArgumentException("entry " + genesis.index()
                    + " is not the first log entry of cluster " + cluster);
        }
        return new BootstrapMessage.Bootstrapped(from, address, cluster, genesis);
    }
}
