package io.raftd.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.AdviceInfo;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.transport.wire.Application;
import io.raftd.transport.wire.BootstrapHeader;
import io.raftd.transport.wire.Referral;

import java.util.List;

/** Converts the autopilot's messages. Invalid ones cause an IllegalArgumentException. */
final class AutopilotCodec {
    private static final int MAX_HEARD = 128;
    private static final int MAX_STATUS = 4096;

    /** Leaves space in a status for its step. */
    private static final int MAX_PROBLEM = MAX_STATUS - 96;

    private AutopilotCodec() {}

    static BootstrapHeader encode(BootstrapMessage.OfAutopilot message) {
        BootstrapHeader.Builder wire = BootstrapHeader.newBuilder();
        switch (message) {
            case BootstrapMessage.Application a ->
                wire.getApplicationBuilder()
                        .setCluster(
                                a.cluster() == null ? ByteString.EMPTY : Uuids.bytes(a.cluster()))
                        .setCondition(
                                Application.Condition.valueOf(a.condition().name()))
                        .setFeatureLevel(a.capabilities().featureLevel())
                        .setMaxStateBytes(a.capabilities().maxStateBytes())
                        .addAllHeard(
                                a.heard().stream().map(ReplicaIdCodec::wire).toList());
            case BootstrapMessage.Referral r -> {
                String problem = r.status().problem();
                Advice status = r.status()
                        .about(problem.substring(0, Math.min(MAX_PROBLEM, problem.length())));
                wire.getReferralBuilder()
                        .setCluster(Uuids.bytes(r.cluster()))
                        .setTo(ReplicaIdCodec.wire(r.to()))
                        .setLeads(r.leads())
                        .addAllAddresses(r.addresses())
                        .setStatus(status.toString())
                        .setAdvice(WireAdvice.encode(status).toByteString())
                        .setRebuild(r.rebuild());
            }
        }
        return wire.build();
    }

    static BootstrapMessage decode(Application wire, ReplicaId from, String address) {
        if (wire.getCondition() == Application.Condition.UNRECOGNIZED
                || wire.getCluster().isEmpty()
                        != (wire.getCondition() == Application.Condition.EMPTY)) {
            throw new IllegalArgumentException(
                    "invalid autopilot request: the node's state (" + wire.getConditionValue()
                            + ") is unknown or inconsistent with its cluster id ("
                            + wire.getCluster().size() + " bytes)");
        }
        checkLimit("members that it has heard from", wire.getHeardCount(), MAX_HEARD);
        return new BootstrapMessage.Application(
                from,
                address,
                wire.getCluster().isEmpty() ? null : Uuids.uuid(wire.getCluster()),
                Condition.valueOf(wire.getCondition().name()),
                new PeerCapabilities(wire.getFeatureLevel(), wire.getMaxStateBytes()),
                wire.getHeardList().stream().map(ReplicaIdCodec::replica).toList());
    }

    static BootstrapMessage decode(Referral wire, ReplicaId from, String address) {
        checkLimit("addresses", wire.getAddressesCount(), BootstrapMessage.Referral.MAX_ADDRESSES);
        checkLimit("characters of status", wire.getStatus().length(), MAX_STATUS);
        wire.getAddressesList().forEach(ReplicaIdCodec::address);
        return new BootstrapMessage.Referral(
                from,
                address,
                Uuids.uuid(wire.getCluster()),
                ReplicaIdCodec.replica(wire.getTo()),
                wire.getLeads(),
                List.copyOf(wire.getAddressesList()),
                status(wire),
                wire.getRebuild());
    }

    private static Advice status(Referral wire) {
        try {
            return WireAdvice.decode(
                    !wire.getAdvice().isEmpty(),
                    AdviceInfo.parseFrom(wire.getAdvice()),
                    wire.getStatus());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(
                    "cannot parse an autopilot reply: " + e.getMessage(), e);
        }
    }

    private static void checkLimit(String what, int count, int limit) {
        if (count > limit) {
            throw new IllegalArgumentException(count + " " + what + "; the limit is " + limit);
        }
    }
}
