package io.raftd.transport.accept;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.raftd.security.Caller;
import io.raftd.security.NodeTls;
import io.raftd.text.TerminalText;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects the protocol of an accepted connection. The first byte shows whether the connection uses
 * TLS. If it does, TLS's protocol negotiation (ALPN) selects HTTP or raftd's own protocol. This
 * handler holds back all input until the other side is authenticated. It then passes that side's
 * identity, a {@link Caller}, to the later handlers as an event, and removes itself.
 */
public final class ProtocolDetector extends ByteToMessageDecoder {
    private static final byte TLS_HANDSHAKE = 0x16;
    private static final String HTTP = "http/1.1";

    private static final long HTTP_LINGER_MS = 1000;

    private final @Nullable NodeTls tls;
    private final boolean urgent;
    private boolean secured;
    private boolean discarding;

    /**
     * Creates a detector. If {@code urgent} is true, this connection's TLS handshake is processed
     * before waiting handshakes that are not urgent.
     */
    public ProtocolDetector(@Nullable NodeTls tls, boolean urgent) {
        this.tls = tls;
        this.urgent = urgent;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) throws Exception {
        ByteBuf in = (ByteBuf) bytes;
        if (secured || !in.isReadable()) {
            super.channelRead(ctx, in);
        } else if (tls != null && in.getByte(in.readerIndex()) == TLS_HANDSHAKE) {
            secured = true;
            Future<Caller> caller =
                    tls.accept(ctx.channel(), List.of(TlsCredentials.ALPN, HTTP), urgent);
            caller.addListener(done -> authenticated(ctx, caller));
            ctx.pipeline().fireChannelRead(in);
        } else {
            try {
                ctx.fireUserEventTriggered(
                        tls == null ? Caller.ANYONE : tls.acceptPlain(ctx.channel()));
            } catch (TlsException e) {
                ctx.fireExceptionCaught(e);
            }
            ctx.pipeline().remove(this);
            ctx.fireChannelRead(in);
        }
    }

    /** Leaves the input in the buffer. The TLS layer limits its size until authentication. */
    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf held, List<Object> out) {
        if (discarding) {
            held.skipBytes(held.readableBytes());
        }
    }

    private void authenticated(ChannelHandlerContext ctx, Future<Caller> caller) {
        if (ctx.isRemoved() || !ctx.channel().isActive()) {
            return;
        }
        if (HTTP.equals(ctx.pipeline().get(SslHandler.class).engine().getApplicationProtocol())) {
            discarding = true;
            answerHttp(ctx, caller);
        } else if (caller.isSuccess()) {
            ctx.fireUserEventTriggered(caller.getNow());
            ctx.pipeline().remove(this);
        } else {
            ctx.fireExceptionCaught(caller.cause());
        }
    }

    /** Tells an HTTP client, such as curl, whether its certificate was accepted. */
    private static void answerHttp(ChannelHandlerContext ctx, Future<Caller> caller) {
        String body = TerminalText.escape(
                        caller.isSuccess()
                                ? "raftd accepts this certificate as "
                                        + caller.getNow().role() + ", but has no HTTP pages"
                                : String.valueOf(caller.cause().getMessage()))
                + "\n";
        String response = String.join(
                "\r\n",
                caller.isSuccess() ? "HTTP/1.1 404 Not Found" : "HTTP/1.1 403 Forbidden",
                "Content-Type: text/plain; charset=utf-8",
                "Content-Length: " + body.getBytes(UTF_8).length,
                "Connection: close",
                "",
                body);
        ctx.writeAndFlush(Unpooled.copiedBuffer(response, UTF_8));
        ctx.executor().schedule(() -> ctx.close(), HTTP_LINGER_MS, TimeUnit.MILLISECONDS);
    }
}
