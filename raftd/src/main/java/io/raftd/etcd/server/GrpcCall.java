package io.raftd.etcd.server;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import io.raftd.capacity.clients.RequestFields;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.http2.Http2Link;
import io.raftd.etcd.http2.LinkStream;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.text.Advice;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of one gRPC call. It decodes the requests from an HTTP/2 stream, and writes the
 * responses and the status to that stream.
 */
final class GrpcCall extends IncomingCall implements LinkStream.Receiver {
    private static final Http2Headers RESPONSE = responseHeaders(HttpResponseStatus.OK);
    private static final Http2Headers SUCCESS =
            GrpcFormat.withStatus(new DefaultHttp2Headers(), RpcStatus.OK);

    /** The approximate heap size of a header without its text, in bytes. */
    private static final int HEADER_OVERHEAD = 64;

    private final LinkStream stream;
    private final Http2Headers headers;
    private HttpResponseStatus httpStatus = HttpResponseStatus.OK;
    private boolean responding;

    GrpcCall(RpcConnection connection, Http2Link link, int id, Http2Headers headers) {
        super(connection);
        this.headers = headers;
        stream = link.open(id, output, this);
    }

    private static Http2Headers responseHeaders(HttpResponseStatus status) {
        Http2Headers head = new DefaultHttp2Headers()
                .status(status.codeAsText())
                .add(HttpHeaderNames.CONTENT_TYPE, GrpcFormat.CONTENT_TYPE);
        if (status.equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            head.add(HttpHeaderNames.ALLOW, HttpMethod.POST.asciiName());
        }
        return head;
    }

    /** Starts the method that the headers name, or refuses the call. */
    void route(AsciiString type, AsciiString path) {
        RpcMethod called = connection.server.grpcMethods.get(path);
        CharSequence verb = Objects.requireNonNullElse(headers.method(), "");
        if (!GrpcFormat.isContentType(type)) {
            refuse(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
                    RpcCode.INVALID_ARGUMENT,
                    Advice.join(
                            "raftd: the content type '" + type + "' is not valid for gRPC",
                            "send " + GrpcFormat.CONTENT_TYPE));
        } else if (!HttpMethod.POST.asciiName().contentEquals(verb)) {
            refuse(
                    HttpResponseStatus.METHOD_NOT_ALLOWED,
                    RpcCode.INTERNAL,
                    Advice.join(
                            "raftd: gRPC does not allow the method '" + verb + "'", "use POST"));
        } else if (called == null) {
            close(connection.server.api.unknownMethod(path.toString()));
        } else {
            start(connection.service, called, headers.get(GrpcFormat.TIMEOUT), heapBytes(headers));
        }
    }

    /** Ends the call with an HTTP error, which a client that is not gRPC's understands too. */
    void refuse(HttpResponseStatus status, RpcCode code, String reason) {
        httpStatus = status;
        close(new RpcStatus(code, reason));
    }

    static int heapBytes(Http2Headers headers) {
        int bytes = 0;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            bytes += HEADER_OVERHEAD
                    + header.getKey().length()
                    + header.getValue().length();
        }
        return bytes;
    }

    @Override
    public @Nullable String metadata(String name) {
        CharSequence value = headers.get(name);
        return value == null ? null : value.toString();
    }

    @Override
    public void onHeaders(Http2Headers trailers, boolean last) {
        receive(Unpooled.EMPTY_BUFFER, last);
    }

    @Override
    public void onData(ByteBuf data, boolean last) {
        receive(data, last);
    }

    @Override
    public void onClosed() {
        release();
    }

    @Override
    @Nullable
    Message decode(ByteBuf in) throws GrpcException {
        return GrpcFormat.decode(in, this::parse, connection.server.api.maxRequestBytes());
    }

    private Message parse(byte[] body) throws IOException, GrpcException {
        Message type = method().request();
        fields = RequestFields.count(body, type.getDescriptorForType());
        checkFields(fields);
        return RequestFields.parse(body, type.getParserForType());
    }

    @Override
    void readMore() {
        stream.acknowledge();
    }

    @Override
    void writeResponse(Message response) {
        write(GrpcFormat.encode(response, connection.channel.alloc()));
    }

    @Override
    PieceEncoder encoder(LargeMessage response) {
        return new GrpcEncoder(response, this::write);
    }

    private void write(ByteBuf bytes) {
        if (!responding) {
            responding = true;
            stream.sendHeaders(RESPONSE);
        }
        stream.send(bytes);
    }

    /** A watch resumes only after a disconnect, but a unary call can be told why it ends. */
    @Override
    void cutOff(RpcStatus status) {
        if (method().kind() == RpcMethod.Kind.UNARY) {
            output.clear();
            writeStatus(status);
        } else {
            super.cutOff(status);
        }
    }

    @Override
    void writeStatus(RpcStatus status) {
        if (responding && status.isOk()) {
            stream.sendTrailers(SUCCESS);
        } else {
            stream.sendTrailers(GrpcFormat.withStatus(
                    responding ? new DefaultHttp2Headers() : responseHeaders(httpStatus), status));
        }
    }
}
