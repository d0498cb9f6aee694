package io.raftd.transport.accept;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.raftd.text.TerminalText;
import java.net.URLEncoder;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tells an HTTP client why its connection is refused. The client may be unauthenticated, so for
 * safety its input is never passed to an HTTP parser.
 *
 * <p>A gRPC client gets the reason as the error status of its first call. Sending only an HTTP/2
 * GOAWAY frame is not enough, because the client would hide the reason from its user and reconnect
 * at once. Any other client gets an HTTP status and the reason as text.
 */
final class HttpRefusal extends ByteToMessageDecoder {
    enum Kind {
        DENIED("403 Forbidden", "7"),
        DISABLED("404 Not Found", "12"),
        UNAVAILABLE("503 Service Unavailable", "14");

        private final String httpStatus;
        private final String grpcStatus;

        Kind(String httpStatus, String grpcStatus) {
            this.httpStatus = httpStatus;
            this.grpcStatus = grpcStatus;
        }
    }

    /** How long the connection stays open so that the client can read the reason. */
    private static final long LINGER_MS = 2000;

    private final Kind kind;
    private final boolean http2;
    private final boolean offersHttp1;
    private final String reason;

    /**
     * The number of input bytes to skip before the next HTTP/2 frame header. Long.MAX_VALUE means
     * that all further input is skipped.
     */
    private long ignored = Long.MAX_VALUE;

    HttpRefusal(Kind kind, boolean http2, boolean offersHttp1, String reason) {
        this.offersHttp1 = offersHttp1;
        this.kind = kind;
        this.http2 = http2;
        this.reason = TerminalText.escape(reason);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        if (http2) {
            ignored = Http2CodecUtil.connectionPrefaceBuf().readableBytes();
            try (Http2FrameWriter writer = new DefaultHttp2FrameWriter()) {
                writer.writeSettings(ctx, new Http2Settings(), ctx.newPromise());
            }
        } else {
            String body = reason + "\n";
            ctx.write(Unpooled.copiedBuffer(
                    String.join(
                            "\r\n",
                            "HTTP/1.1 " + kind.httpStatus,
                            "Content-Type: text/plain; charset=utf-8",
                            "Content-Length: " + body.getBytes(UTF_8).length,
                            "Connection: close",
                            "",
                            body),
                    UTF_8));
        }
        ctx.flush();
        ctx.executor().schedule(() -> ctx.close(), LINGER_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        int skipped = (int) Math.min(ignored, in.readableBytes());
        ignored -= skipped;
        if (in.skipBytes(skipped).readableBytes() < Http2CodecUtil.FRAME_HEADER_LENGTH) {
            return;
        }
        ignored = in.readUnsignedMedium();
        byte type = in.readByte();
        int stream = in.skipBytes(1).readInt();
        if (type == Http2FrameTypes.HEADERS && stream > 0) {
            ignored = Long.MAX_VALUE;
            failCall(ctx, stream);
        }
    }

    private void failCall(ChannelHandlerContext ctx, int stream) {
        Http2Headers status = new DefaultHttp2Headers()
                .status(offersHttp1 ? kind.httpStatus.substring(0, 3) : "200")
                .add("content-type", offersHttp1 ? "text/plain; charset=utf-8" : "application/grpc")
                .add("grpc-status", kind.grpcStatus)
                .add("grpc-message", URLEncoder.encode(reason, UTF_8).replace('+', ' '));
        try (Http2FrameWriter writer = new DefaultHttp2FrameWriter()) {
            writer.writeHeaders(ctx, stream, status, 0, !offersHttp1, ctx.newPromise());
            if (offersHttp1) {
                writer.writeData(
                        ctx,
                        stream,
                        Unpooled.copiedBuffer(reason + "\n", UTF_8),
                        0,
                        true,
                        ctx.newPromise());
            }
            writer.writeGoAway(
                    ctx,
                    stream,
                    Http2Error.NO_ERROR.code(),
                    Unpooled.copiedBuffer(reason, UTF_8),
                    ctx.newPromise());
        }
        ctx.flush();
    }
}
