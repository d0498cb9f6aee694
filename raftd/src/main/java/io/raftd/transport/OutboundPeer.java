package io.raftd.transport;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.security.Credentials;
import io.raftd.security.NodeTls;
import io.raftd.text.LinkFailure;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The socket of a {@link PeerLink}. With TLS, it authenticates the other node before the HELLO. */
@ChannelHandler.Sharable
final class OutboundPeer extends SimpleChannelInboundHandler<Frame> implements Dialer.Connection {
    /**
     * The error texts for ECONNREFUSED. Netty's native transport reports the errno value. The JVM
     * reports only the operating system's message. The launcher script sets the locale so that this
     * message is in English.
     */
    private static final List<String> REFUSED = List.of("error(-111)", "Connection refused");

    private final SocketDialer dialer;
    private final PeerLink link;
    private @Nullable NodeTls tls;
    private @Nullable InetSocketAddress address;
    private @Nullable Channel channel;
    private boolean helloSent;

    OutboundPeer(SocketDialer dialer, PeerLink link, @Nullable NodeTls tls) {
        this.dialer = dialer;
        this.link = link;
        this.tls = tls;
    }

    @Override
    public void open(InetSocketAddress to) {
        address = to;
        ChannelFuture connecting = dialer.bootstrap()
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel made) {
                        made.pipeline().addLast(decoder(), new FrameEncoder());
                        LinkFaults faults = dialer.faults();
                        if (faults != null && link.node() != null) {
                            made.pipeline().addLast(faults.handlerFor(link.node()));
                        }
                        made.pipeline().addLast(OutboundPeer.this);
                    }
                })
                .connect(to);
        channel = dialer.sockets().own(connecting.channel());
        connecting.addListener(done -> {
            if (!done.isSuccess() && channel != null) {
                // Netty has closed the channel, or has failed to create it.
                channel = null;
                if (isRefused(done.cause())) {
                    link.nobodyListens(reason(done.cause()));
                } else {
                    link.failed(reason(done.cause()));
                }
            }
        });
    }

    private FrameDecoder decoder() {
        return link.forwards()
                ? new FrameDecoder(
                        FrameLimits.ANSWER, new ByteBudget(FrameLimits.ANSWER.maxHeader()))
                : new FrameDecoder(FrameLimits.PEER, dialer.budget());
    }

    /**
     * Returns the operating system's error text, without the name of the system call, which Netty
     * adds as a prefix.
     */
    static String reason(Throwable cause) {
        if (cause instanceof ConnectTimeoutException) {
            return "connection timed out";
        }
        String message = String.valueOf(cause.getMessage());
        int words = message.indexOf("): ") < 0 ? 0 : message.indexOf("): ") + 3;
        int address = message.indexOf(": ", words);
        return message.substring(words, address < 0 ? message.length() : address);
    }

    static boolean isRefused(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return REFUSED.stream().anyMatch(message::contains);
    }

    @Override
    public boolean isWritable() {
        return requireNonNull(channel).isWritable();
    }

    @Override
    public void write(Object message) {
        requireNonNull(channel).write(message, channel.voidPromise());
    }

    @Override
    public void flush() {
        if (channel != null) {
            channel.flush();
        }
    }

    @Override
    public void close() {
        Channel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        link.accepted();
        if (tls == null) {
            sendHello(ctx);
            return;
        }
        String host = Endpoint.parse(link.address()).host();
        var peer = tls.connect(ctx.channel(), host);
        peer.addListener(_ -> {
            if (peer.isSuccess()) {
                authenticated(ctx, peer.getNow(), host);
            } else {
                handshakeFailed(ctx, peer.cause());
            }
        });
    }

    private void authenticated(ChannelHandlerContext ctx, Credentials peer, String host) {
        try {
            Certificates.checkNode(requireNonNull(peer.certificate()).x509(), link.node(), host);
            sendHello(ctx);
        } catch (TlsException e) {
            peer.record("answer as " + link.name(), ErrorCode.DENIED, e.advice().problem());
            handshakeFailed(ctx, e);
        }
    }

    private void handshakeFailed(ChannelHandlerContext ctx, Throwable cause) {
        if (!ctx.channel().equals(channel)) {
            return;
        }
        if (cause instanceof TlsException) {
            link.rejected(String.valueOf(cause.getMessage()));
        } else if (!(cause instanceof NotSslRecordException)) {
            link.rejected("the TLS handshake was interrupted");
        } else if (requireNonNull(tls).acceptsPlain()) {
            close();
            tls = null;
            open(requireNonNull(address));
        } else {
            link.rejected("it does not use TLS; start it with --tls, or start this node with"
                    + " --accept-plain");
        }
    }

    private void sendHello(ChannelHandlerContext ctx) {
        helloSent = true;
        ctx.writeAndFlush(
                Frame.of(FrameKind.HELLO, 0, link.hello().toByteArray(), Frame.EMPTY),
                ctx.voidPromise());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Frame frame)
            throws InvalidProtocolBufferException {
        // Until the HELLO is sent, the peer has not been authenticated.
        if (ctx.channel().equals(channel) && helloSent) {
            link.received(frame);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (ctx.channel().equals(channel)) {
            link.ended(LinkFailure.OTHER, "the connection was closed");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!ctx.channel().equals(channel)) {
            ctx.close();
        } else if (cause instanceof IOException) {
            boolean injected = cause instanceof LinkFaults.CutOff;
            link.ended(injected ? LinkFailure.INJECTED : LinkFailure.OTHER, reason(cause));
        } else {
            link.failed(reason(cause));
        }
    }
}
