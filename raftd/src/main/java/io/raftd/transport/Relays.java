package io.raftd.transport;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.ReferenceCountUtil;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.security.Caller;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries clients' connections to members that those clients cannot reach. The node copies bytes
 * without reading them, so the target authenticates the client itself, and a relay adds no rights.
 * Use this class only on the event loop.
 *
 * <p>A direction stops reading while 64 KiB wait to be sent, and one read adds at most 64 KiB. All
 * relayed connections together therefore hold at most 64 MiB.
 */
final class Relays {
    static final int MAX_CONNECTIONS = 256;

    private static final Logger log = LoggerFactory.getLogger(Relays.class);
    private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(16 << 10, 64 << 10);

    /** How long one side has to take the last bytes after the other side has closed. */
    private static final long LINGER_SECONDS = 10;

    private final Listener listener;
    private final RelaySlots slots;

    Relays(Listener listener, RelaySlots slots) {
        this.listener = listener;
        this.slots = slots;
    }

    /** Returns the handler that connects the client to the member with this address. */
    ChannelHandler open(Channel client, Caller caller, String address) throws FrameException {
        Member target = member(address);
        return new Opening(caller, target, slots.take(client, caller.credentials()));
    }

    private Member member(String address) throws FrameException {
        NodeStatus now = listener.local.status().get();
        if (now.isAtUnrecordedAddress()) {
            throw new FrameException(
                    ErrorCode.REFUSED, "the membership lists this node at another address");
        }
        Configuration members = now.membership().configuration();
        if (members != null) {
            for (Member member : members.members()) {
                if (HostPort.same(Endpoint.parse(member.address()).toString(), address)) {
                    return member;
                }
            }
        }
        throw new FrameException(ErrorCode.REFUSED, "no member has the requested address");
    }

    /** Holds the client's connection until the target has accepted, and then steps aside. */
    private final class Opening extends ChannelInboundHandlerAdapter {
        private final Caller caller;
        private final Member target;
        private final RelaySlots.Slot slot;

        Opening(Caller caller, Member target, RelaySlots.Slot slot) {
            this.caller = caller;
            this.target = target;
            this.slot = slot;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            // Start in a task of its own, after the handshake has left the pipeline.
            ctx.executor()
                    .execute(() -> listener.dialer.resolve(
                            listener.links.addresses.of(target),
                            found -> connect(ctx, found.getFirst()),
                            cause -> refuse(ctx, cause)));
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object early) throws FrameException {
            throw new FrameException(
                    ErrorCode.INVALID, "a frame arrived before the relay was ready");
        }

        private void connect(ChannelHandlerContext ctx, InetSocketAddress address) {
            if (isOver(ctx)) {
                return;
            }
            SocketDialer dialer = listener.dialer;
            ChannelFuture connecting = dialer.bootstrap()
                    .option(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
                    .handler(new Pipe(ctx.channel(), slot::targetSent))
                    .connect(address);
            Channel far = dialer.sockets().own(connecting.channel());
            ctx.channel().closeFuture().addListener(_ -> finish(far));
            connecting.addListener(done -> {
                if (!done.isSuccess()) {
                    refuse(ctx, OutboundPeer.reason(done.cause()));
                } else if (!isOver(ctx)) {
                    join(ctx, far);
                }
            });
        }

        private void join(ChannelHandlerContext ctx, Channel far) {
            caller.record("relay to " + target.replica().node(), ErrorCode.OK, null);
            Channel client = ctx.channel();
            ctx.writeAndFlush(Frame.of(FrameKind.WELCOME, 0, Frame.EMPTY, Frame.EMPTY));
            ctx.pipeline().replace(this, null, new Pipe(far, slot::clientSent));
            client.pipeline().remove(FrameEncoder.class);
            client.pipeline().remove(FrameDecoder.class);
            far.closeFuture().addListener(_ -> finish(client));
        }

        private void refuse(ChannelHandlerContext ctx, String cause) {
            if (!isOver(ctx)) {
                RejectHandler.send(ctx.channel(), ErrorCode.UNREACHABLE, Advice.of(cause));
            }
        }

        private static boolean isOver(ChannelHandlerContext ctx) {
            return ctx.isRemoved() || !ctx.channel().isActive();
        }
    }

    /** Closes a channel once it has sent what it holds. */
    private static void finish(Channel channel) {
        if (channel.isActive()) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            var late = channel.eventLoop()
                    .schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(_ -> late.cancel(false));
        } else if (channel.isRegistered()) {
            channel.close();
        }
    }

    /** Copies one channel's input to another channel, no faster than that one sends it on. */
    private static final class Pipe extends ChannelInboundHandlerAdapter {
        private final Channel other;
        private final Runnable onRead;

        Pipe(Channel other, Runnable onRead) {
            this.other = other;
            this.onRead = onRead;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object bytes) {
            if (!other.isActive()) {
                ReferenceCountUtil.release(bytes);
                return;
            }
            onRead.run();
            other.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            ctx.channel().config().setAutoRead(other.isWritable());
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            other.config().setAutoRead(ctx.channel().isWritable());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            log.debug(
                    "relayed connection with {} closed: {}",
                    ctx.channel().remoteAddress(),
                    cause.toString());
            ctx.close();
        }
    }
}
