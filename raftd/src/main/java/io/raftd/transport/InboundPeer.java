package io.raftd.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.raft.model.ReplicaId;

/**
 * Handles an incoming connection from another node. The handler decodes Raft messages or bootstrap
 * messages, and puts them in the local node's inbox. It also answers keepalives.
 *
 * <p>On a slow link, a large frame can take longer than an election timeout to arrive, and the
 * sender's keepalives are stuck in the queue until that frame has been sent. Each node might then
 * think that the other is dead. So while a frame is arriving, this handler sends unsolicited
 * keepalive replies, and tells the local node that the sender is alive.
 */
final class InboundPeer extends SimpleChannelInboundHandler<Frame> {
    private final FrameKind kind;
    private final ReplicaId from;
    private final ReplicaId to;
    private final String address;
    private final Listener listener;
    private final Throttle unfinished;

    /** The {@code kind} is MESSAGE for a Raft connection, or BIRTH for a bootstrap connection. */
    InboundPeer(FrameKind kind, ReplicaId from, String address, Listener listener) {
        this.kind = kind;
        this.from = from;
        this.to = listener.local.self();
        this.address = address;
        this.listener = listener;
        this.unfinished = new Throttle(listener.links.progressInterval());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == FrameDecoder.UNFINISHED
                && kind == FrameKind.MESSAGE
                && unfinished.pass(ctx.executor().ticker().nanoTime()) >= 0) {
            ctx.writeAndFlush(FrameBuffers.KEEPALIVE, ctx.voidPromise());
            listener.inbox.offer(new Input.Receiving(from));
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Frame frame) throws FrameException {
        if (FrameBuffers.isKeepalive(frame)) {
            checkMembership();
            ctx.writeAndFlush(frame, ctx.voidPromise());
            return;
        }
        if (frame.kind() != kind) {
            throw new FrameException(
                    ErrorCode.INVALID, frame.kind() + " frame on a connection for " + kind);
        }
        listener.inbox.offer(input(frame));
    }

    /**
     * Throws if the peer has been removed from the cluster. This is checked only when a keepalive
     * arrives, because the check has to fetch the node's status, which is costly.
     */
    private void checkMembership() throws FrameException {
        if (kind == FrameKind.MESSAGE && listener.local.hasRemoved(from)) {
            throw listener.local.removed(from);
        }
    }

    private Input input(Frame frame) throws FrameException {
        try {
            if (kind == FrameKind.MESSAGE && frame.header().length == 0) {
                return new Input.Reported(from, HealthCodec.decode(frame));
            }
            return kind == FrameKind.BIRTH
                    ? new Input.ReceivedBootstrap(BootstrapCodec.decode(frame, from, address))
                    : new Input.Received(
                            MessageCodec.decode(frame, from, to, listener.links.timer()));
        } catch (IllegalArgumentException e) {
            throw new FrameException(
                    ErrorCode.INVALID, from + " sent a bad " + kind + ": " + e.getMessage());
        }
    }
}
