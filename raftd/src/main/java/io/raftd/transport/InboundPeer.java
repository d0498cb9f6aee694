package io.raftd.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.raftd.node.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.raft.ReplicaId;

/**
 * Handles a connection accepted from another node. It decodes Raft or bootstrap messages into the
 * local node's inbox, and answers keepalives.
 *
 * <p>On a slow link, a large frame can take longer than an election timeout to arrive, and
 * keepalives queue up behind that frame. While a frame is arriving, this handler therefore sends
 * keepalive replies on its own and tells the local node that the sender is alive.
 */
final class InboundPeer extends SimpleChannelInboundHandler<Frame> {
    private final FrameKind kind;
    private final ReplicaId from;
    private final String address;
    private final Listener listener;
    private final Throttle unfinished;

    /** The {@code kind} is MESSAGE for a Raft connection, or BIRTH for a bootstrap connection. */
    InboundPeer(FrameKind kind, ReplicaId from, String address, Listener listener) {
        this.kind = kind;
        this.from = from;
        this.address = address;
        this.listener = listener;
        this.unfinished = new Throttle(listener.links.progressInterval());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == FrameDecoder.UNFINISHED
                && kind == FrameKind.MESSAGE
                && unfinished.pass(System.nanoTime()) >= 0) {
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

    /** Refuses a removed peer. Runs only on keepalives, because reading the status is costly. */
    private void checkMembership() throws FrameException {
        if (kind == FrameKind.MESSAGE && listener.local.hasRemoved(from)) {
            throw listener.local.removed(from);
        }
    }

    private Input input(Frame frame) throws FrameException {
        try {
            return kind == FrameKind.BIRTH
                    ? new Input.ReceivedBootstrap(BootstrapCodec.decode(frame, from, address))
                    : new Input.Received(MessageCodec.decode(frame, from, listener.local.self()));
        } catch (IllegalArgumentException e) {
            throw new FrameException(
                    ErrorCode.INVALID, from + " sent a bad " + kind + ": " + e.getMessage());
        }
    }
}
