package io.raftd.security;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.util.concurrent.Promise;
import io.raftd.protocol.FramePrefix;

import javax.net.ssl.SSLException;

/**
 * Watches the raw input of a TLS connection until the other side is authenticated. It fails the
 * handshake in two cases that Netty's SslHandler does not handle:
 *
 * <ul>
 *   <li>The other side sends more than {@link #MAX_BYTES} bytes. SslHandler would buffer the input
 *       without limit while it waits for another thread to do the handshake's cryptography. A valid
 *       HTTP client may send a large request before it is authenticated. The guard therefore pauses
 *       reading at the limit, and fails the handshake only if more input is delivered despite the
 *       pause.
 *   <li>A node answers without TLS. SslHandler would mistake the unencrypted raftd frame for the
 *       start of an SSL 2 record, and would wait for the rest of that record.
 * </ul>
 */
final class HandshakeGuard extends ChannelDuplexHandler {
    static final int MAX_BYTES = 64 << 10;

    private final Promise<?> authenticated;
    private long received;

    HandshakeGuard(Promise<?> authenticated) {
        this.authenticated = authenticated;
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (received < MAX_BYTES || authenticated.isDone()) {
            ctx.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        ByteBuf in = (ByteBuf) bytes;
        boolean plain = received == 0 && FramePrefix.canStartWith(in.getByte(in.readerIndex()));
        boolean full = received >= MAX_BYTES;
        received += in.readableBytes();
        if (authenticated.isSuccess()) {
            ctx.pipeline().remove(this);
        } else if (plain || full) {
            in.release();
            authenticated.tryFailure(
                    plain
                            ? new NotSslRecordException()
                            : new SSLException("the handshake is too large"));
            ctx.close();
            return;
        } else if (received >= MAX_BYTES) {
            ctx.channel().config().setAutoRead(false);
            authenticated.addListener(_ -> ctx.channel().config().setAutoRead(true));
        }
        ctx.fireChannelRead(in);
    }
}
