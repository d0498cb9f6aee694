package io.raftd.transport.accept;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.raftd.security.AuditTrail;
import io.raftd.security.Credentials;
import io.raftd.security.HandshakeQueue;
import io.raftd.security.NodeTls;
import io.raftd.security.Rights;
import io.raftd.tls.AccessRole;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects the protocol of an accepted connection. The first byte shows whether the connection uses
 * TLS. This handler holds back all input until the other side is authenticated. The first four
 * bytes of input (after decryption, if TLS is used) then show whether the other side speaks HTTP/1,
 * HTTP/2 or raftd's own protocol.
 *
 * <p>For raftd's protocol, this handler passes the other side's identity, a {@link Credentials}, to
 * the later handlers as an event. For HTTP, this handler replaces the later handlers with HTTP
 * handlers. In both cases it then removes itself from the pipeline.
 */
public final class ProtocolDetector extends ByteToMessageDecoder {
    private static final byte TLS_HANDSHAKE = 0x16;

    /**
     * The protocols that the node accepts in a TLS handshake, preferred first. HTTP/2 (h2) carries
     * both gRPC and JSON, so it suits every client that offers it.
     */
    private static final List<String> ALPN =
            List.of(TlsCredentials.PEER_ALPN, TlsCredentials.ALPN, "h2", "http/1.1");

    private static final String HTTP2_START = "PRI ";
    private static final Set<String> HTTP_STARTS =
            Set.of(HTTP2_START, "GET ", "POST", "HEAD", "PUT ", "DELE", "OPTI", "PATC");

    /** Decides whether the node accepts another HTTP client. */
    @FunctionalInterface
    public interface Gate {
        /**
         * Returns the reason why the connection is refused, or null if it is accepted. An accepted
         * connection counts towards the limit on clients.
         */
        @Nullable
        String admit(Channel channel, Credentials caller);
    }

    private final @Nullable NodeTls tls;
    private final @Nullable AuditTrail audit;
    private final @Nullable HttpClients http;
    private final Gate gate;

    /** The result of the authentication, or null before the first byte. */
    private @Nullable Future<Credentials> caller;

    private boolean secured;
    private boolean discarding;

    /** Whether the client is one for any kind of HTTP, such as curl, and not only for gRPC. */
    private volatile boolean offersHttp1;

    /**
     * Creates a detector.
     *
     * @param http the receiver of HTTP connections, or null if the node serves none
     */
    public ProtocolDetector(
            @Nullable NodeTls tls,
            @Nullable AuditTrail audit,
            @Nullable HttpClients http,
            Gate gate) {
        this.audit = audit;
        this.tls = tls;
        this.http = http;
        this.gate = gate;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) throws Exception {
        ByteBuf in = (ByteBuf) bytes;
        if (caller == null && in.isReadable()) {
            if (tls != null && in.getByte(in.readerIndex()) == TLS_HANDSHAKE) {
                secured = true;
                caller =
                        tls.accept(ctx.channel(), this::selectProtocol, HandshakeQueue.Kind.of(in));
                caller.addListener(_ -> detect(ctx));
                ctx.pipeline().fireChannelRead(in);
                return;
            }
            caller = acceptPlain(ctx);
        }
        super.channelRead(ctx, in);
        detect(ctx);
    }

    private String selectProtocol(List<String> offered) {
        offersHttp1 = offered.contains("http/1.1");
        return ALPN.stream().filter(offered::contains).findFirst().orElse("");
    }

    private Future<Credentials> acceptPlain(ChannelHandlerContext ctx) {
        try {
            return ctx.executor()
                    .newSucceededFuture(
                            tls == null
                                    ? Credentials.plain(ctx.channel(), audit)
                                    : tls.acceptPlain(ctx.channel()));
        } catch (TlsException e) {
            return ctx.executor().newFailedFuture(e);
        }
    }

    /**
     * Leaves the input in the buffer. Until the other side is authenticated, the TLS layer limits
     * how much input can arrive.
     */
    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf held, List<Object> out) {
        if (discarding) {
            held.skipBytes(held.readableBytes());
        }
    }

    private void detect(ChannelHandlerContext ctx) {
        Future<Credentials> result = caller;
        if (result == null
                || !result.isDone()
                || discarding
                || ctx.isRemoved()
                || !ctx.channel().isActive()) {
            return;
        }
        if (mayBeHttp(ctx)) {
            ByteBuf held = internalBuffer();
            if (held.readableBytes() < HTTP2_START.length()) {
                return;
            }
            String start = held.toString(held.readerIndex(), HTTP2_START.length(), US_ASCII);
            if (HTTP_STARTS.contains(start)) {
                startHttp(ctx, result, start.equals(HTTP2_START));
                return;
            }
        }
        if (result.isSuccess()) {
            ctx.fireUserEventTriggered(result.getNow());
            ctx.pipeline().remove(this);
        } else {
            discarding = true;
            ctx.fireExceptionCaught(result.cause());
        }
    }

    private boolean mayBeHttp(ChannelHandlerContext ctx) {
        if (!secured) {
            return http != null;
        }
        SslHandler ssl = ctx.pipeline().get(SslHandler.class);
        return ssl.handshakeFuture().isSuccess()
                && !List.of(TlsCredentials.PEER_ALPN, TlsCredentials.ALPN)
                        .contains(ssl.engine().getApplicationProtocol());
    }

    private void refuse(
            ChannelHandlerContext ctx, HttpRefusal.Kind kind, boolean http2, String reason) {
        ctx.pipeline().replace(this, null, new HttpRefusal(kind, http2, offersHttp1, reason));
    }

    private static String describe(Credentials client) {
        Rights rights = client.fixedRights();
        return client.certificate() == null
                ? "this client"
                : "this certificate as " + (rights == null ? AccessRole.MONITOR : rights.role());
    }

    private void startHttp(ChannelHandlerContext ctx, Future<Credentials> result, boolean http2) {
        if (!result.isSuccess()) {
            refuse(
                    ctx,
                    HttpRefusal.Kind.DENIED,
                    http2,
                    String.valueOf(result.cause().getMessage()));
            return;
        }
        if (http == null) {
            refuse(
                    ctx,
                    HttpRefusal.Kind.DISABLED,
                    http2,
                    "raftd accepts " + describe(result.getNow()) + ", but does not serve HTTP");
            return;
        }
        String refusal = gate.admit(ctx.channel(), result.getNow());
        if (refusal != null) {
            refuse(ctx, HttpRefusal.Kind.UNAVAILABLE, http2, refusal);
            return;
        }
        while (ctx.pipeline().last() != this) {
            ctx.pipeline().removeLast();
        }
        http.serve(ctx.channel(), result.getNow(), http2);
        ctx.pipeline().remove(this);
    }
}
