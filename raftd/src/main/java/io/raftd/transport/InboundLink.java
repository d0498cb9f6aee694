package io.raftd.transport;

import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.model.ReplicaId;

import java.io.IOException;

/**
 * Another node's connection to this one: who has opened it, and what its frames mean. This class
 * does no I/O.
 */
final class InboundLink {
    /** MESSAGE for a Raft connection, or BOOTSTRAP for a bootstrap connection. */
    final FrameKind kind;

    final ReplicaId from;

    /** Where the caller says that it is. */
    final String address;

    /** Where the caller's own configuration has it. */
    final String stored;

    private final ReplicaId to;
    private final PeerLinks links;

    /** Throws if the caller must be refused. */
    InboundLink(Hello hello, PeerLinks links) throws IOException {
        this.links = links;
        kind = hello.getPurpose() == Hello.Purpose.PEER ? FrameKind.MESSAGE : FrameKind.BOOTSTRAP;
        if (kind == FrameKind.MESSAGE
                && (hello.getCluster().isEmpty() || hello.getTargetDisk().isEmpty())) {
            throw new FrameException(
                    ErrorCode.INVALID, "the peer's HELLO is missing the cluster id or the target");
        }
        address = hello.getAddress();
        stored = hello.getStoredAddress().isEmpty() ? hello.getAddress() : hello.getStoredAddress();
        try {
            from = ReplicaIdCodec.replica(hello.getNode(), hello.getDisk());
            ReplicaIdCodec.address(hello.getAddress());
            ReplicaIdCodec.address(stored);
        } catch (IllegalArgumentException e) {
            throw new FrameException(
                    ErrorCode.INVALID, "invalid HELLO from a node: " + e.getMessage());
        }
        LinkFaults faults = links.dialer.faults();
        if (faults != null) {
            faults.checkReachable(from.node());
        }
        to = links.local.self();
        if (from.equals(to)) {
            throw HandshakeInfo.mismatch("this is " + to + " itself");
        }
        checkMembership();
        FrameException outdated =
                links.local.outdated(from.node(), hello.getVersion(), hello.getFeatureLevel());
        if (outdated != null) {
            throw outdated;
        }
    }

    /**
     * Throws if the peer has been removed from the cluster, or this node has withdrawn. After the
     * handshake, this is checked only when a keepalive arrives, because the check has to fetch the
     * node's status, which is costly.
     */
    void checkMembership() throws FrameException {
        links.checkNotWithdrawn();
        if (kind == FrameKind.MESSAGE && links.local.hasRemoved(from)) {
            throw links.local.removed(from);
        }
        if (kind == FrameKind.MESSAGE && links.local.usesRemovedId(from)) {
            throw new FrameException(ErrorCode.REFUSED, from.node() + " is not a member");
        }
    }

    Input input(Frame frame) throws FrameException {
        if (frame.kind() != kind) {
            throw new FrameException(
                    ErrorCode.INVALID,
                    "unexpected " + frame.kind() + " frame on a connection for " + kind
                            + " frames");
        }
        try {
            if (kind == FrameKind.MESSAGE && frame.header().length == 0) {
                return new Input.Reported(
                        from,
                        HealthCodec.decode(frame, offer -> links.exchange().received(from, offer)));
            }
            return kind == FrameKind.BOOTSTRAP
                    ? new Input.ReceivedBootstrap(BootstrapCodec.decode(frame, from, address))
                    : new Input.Received(MessageCodec.decode(frame, from, to, links.timer()));
        } catch (IllegalArgumentException e) {
            throw new FrameException(
                    ErrorCode.INVALID, from + " sent a bad " + kind + ": " + e.getMessage());
        }
    }
}
