package io.raftd.etcd.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.raftd.etcd.http2.Http2Link;
import io.raftd.etcd.http2.LinkStream;

/** A call of the JSON API on an HTTP/2 stream. */
final class Http2JsonCall extends JsonCall implements LinkStream.Receiver {
    private final LinkStream stream;
    private final Http2Headers headers;

    /** Whether the memory limit had space for this call. If not, its stream must not stay open. */
    private boolean counted;

    Http2JsonCall(RpcConnection connection, Http2Link link, int id, Http2Headers headers) {
        super(connection, convert(id, headers));
        this.headers = headers;
        stream = link.open(id, output, this);
    }

    private static HttpRequest convert(int id, Http2Headers headers) {
        try {
            return HttpConversionUtil.toHttpRequest(id, headers, true);
        } catch (Http2Exception | IllegalArgumentException | NullPointerException e) {
            // Netty throws the last of these for a request without a method or a path.
            HttpRequest invalid = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
            invalid.setDecoderResult(DecoderResult.failure(e));
            return invalid;
        }
    }

    /** Any number of streams may wait for a page, so each one counts towards the memory limit. */
    void route() {
        counted = reserve(CallBudget.CALL_BYTES + GrpcCall.heapBytes(headers));
        if (counted) {
            if (HttpUtil.is100ContinueExpected(request)) {
                stream.sendHeaders(new DefaultHttp2Headers().status("100"));
            }
            JsonRouter.route(this, request);
        }
    }

    @Override
    public void onHeaders(Http2Headers trailers, boolean last) {
        onData(Unpooled.EMPTY_BUFFER, last);
    }

    @Override
    public void onData(ByteBuf data, boolean last) {
        receive(data, last);
        stream.drain();
    }

    @Override
    public void onClosed() {
        release();
    }

    @Override
    void readMore() {
        stream.acknowledge();
    }

    @Override
    void sendHead(HttpResponseStatus status, String type, int length) {
        Http2Headers head = new DefaultHttp2Headers()
                .status(status.codeAsText())
                .add(HttpHeaderNames.CONTENT_TYPE, type);
        if (length != UNSIZED) {
            head.addInt(HttpHeaderNames.CONTENT_LENGTH, length);
        }
        if (status.equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            head.add(HttpHeaderNames.ALLOW, "GET");
        }
        stream.sendHeaders(head);
    }

    @Override
    void sendBody(ByteBuf piece) {
        stream.send(piece);
    }

    @Override
    void sendEnd() {
        if (counted) {
            stream.sendEnd();
        } else {
            stream.sendTrailers(new DefaultHttp2Headers());
        }
    }
}
