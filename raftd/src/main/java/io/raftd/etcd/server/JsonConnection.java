package io.raftd.etcd.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.raftd.security.Credentials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of an HTTP/1 connection to etcd's JSON API. It serves one call at a time. A
 * pipelined request is not decoded until the previous call has finished.
 */
final class JsonConnection extends RpcConnection {
    private static final int WRITE_BYTES = 64 << 10;

    private final Decoder decoder = new Decoder();
    private @Nullable JsonCall call;

    /** Whether the body of the latest request is still arriving. */
    private boolean inBody;

    private boolean closing;

    JsonConnection(RpcServer server, Channel channel, Credentials caller) {
        super(server, channel, caller);
    }

    @Override
    ChannelHandler decoder() {
        return decoder;
    }

    /** Returns whether the connection ends after the current response. */
    boolean isClosing() {
        return closing;
    }

    boolean isInBody() {
        return inBody;
    }

    @Override
    void drain() {
        closing = true;
        requestFlush();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object part) {
        try {
            boolean valid = ((HttpObject) part).decoderResult().isSuccess();
            if (part instanceof HttpRequest request) {
                onReady();
                inBody = valid;
                closing |= !valid
                        || !HttpUtil.isKeepAlive(request)
                        || !request.protocolVersion().isKeepAliveDefault();
                call = new Http1JsonCall(this, request);
                JsonRouter.route(call, request);
            } else if (!valid) {
                ctx.close();
            } else if (part instanceof HttpContent body) {
                inBody = !(body instanceof LastHttpContent);
                if (call != null) {
                    call.receive(body.content(), !inBody);
                } else {
                    requestFlush();
                }
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    @Override
    void writeOutput() {
        JsonCall current = call;
        if (current != null) {
            while (!current.output.isEmpty() && channel.isWritable()) {
                int bytes = (int) Math.min(WRITE_BYTES, current.output.bytes());
                ByteBuf out = channel.alloc().ioBuffer(bytes);
                current.output.moveTo(out, bytes);
                channel.write(out, channel.voidPromise());
            }
            channel.flush();
            if (!current.isOpen() && current.output.isEmpty()) {
                current.release();
                call = null;
            }
        }
        // Closing with unread input would reset the connection, and the client could miss the
        // answer.
        if (call == null && closing && !inBody) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        } else {
            decoder.resume();
        }
    }

    private boolean holdsInput() {
        return inBody ? call != null && call.holdsInput() : call != null || closing;
    }

    /**
     * Decodes requests, and pauses reading from the socket when input arrives that cannot be
     * handled yet. It does not pause earlier, because a disconnect is noticed only while reading.
     */
    private final class Decoder extends HttpRequestDecoder {
        @Override
        protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
                throws Exception {
            if (holdsInput() || !channel.isActive()) {
                channel.config().setAutoRead(false);
            } else {
                super.decode(ctx, in, out);
            }
        }

        /**
         * Overrides the inherited method, which would request more input even while reading is
         * paused.
         */
        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            discardSomeReadBytes();
        }

        void resume() {
            if (channel.isActive() && !channel.config().isAutoRead() && !holdsInput()) {
                try {
                    channelRead(channel.pipeline().context(this), Unpooled.EMPTY_BUFFER);
                } catch (Exception e) {
                    channel.pipeline().fireExceptionCaught(e);
                }
                channel.config().setAutoRead(!holdsInput() || actualReadableBytes() == 0);
            }
        }
    }
}
