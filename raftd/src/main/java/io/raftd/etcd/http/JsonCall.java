package io.raftd.etcd.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.work.Quota;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * One call of etcd's JSON API, which consists of an HTTP/1 request and its response. In a streaming
 * response, each message is one line of JSON in its own HTTP chunk.
 */
final class JsonCall extends IncomingCall {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    private static final String CRLF = "\r\n";

    private final JsonConnection http;
    private final HttpRequest request;
    private final JsonSplitter splitter;
    private boolean streaming;

    /** Whether the length of the response is unknown when its head is written. */
    private boolean unsized;

    private boolean responding;

    JsonCall(JsonConnection http, HttpRequest request) {
        super(http);
        this.http = http;
        this.request = request;
        splitter = new JsonSplitter(http.server.api.maxRequestBytes());
        if (HttpUtil.is100ContinueExpected(request)) {
            queue("HTTP/1.1 100 Continue" + CRLF + CRLF);
        }
    }

    void begin(RpcMethod called) {
        streaming = called.kind() != RpcMethod.Kind.UNARY;
        unsized = streaming;
        start(
                http.service,
                called,
                request.headers().get(GrpcFormat.TIMEOUT),
                HttpObjectDecoder.DEFAULT_MAX_HEADER_SIZE);
    }

    /** Answers with a complete page, for a request that does not call an API method. */
    void page(HttpResponseStatus status, String type, String body) {
        if (isOpen()) {
            write(status, type, bytes(body));
            close(RpcStatus.OK);
        }
    }

    @Override
    public @Nullable String metadata(String name) {
        return request.headers().get(name.equals("authorization") ? name : "grpc-metadata-" + name);
    }

    @Override
    @Nullable
    Message decode(ByteBuf in) throws GrpcException {
        ByteBuf json = splitter.next(in);
        if (json == null) {
            return null;
        }
        Message message = JsonCodec.parse(json, method().request());
        GrpcFormat.checkSize(message.getSerializedSize(), http.server.api.maxRequestBytes());
        fields = splitter.fields();
        return message;
    }

    @Override
    Message missingRequest(boolean partial) throws GrpcException {
        if (partial) {
            throw new GrpcException(RpcCode.INVALID_ARGUMENT, "unexpected EOF");
        }
        return method().request();
    }

    @Override
    void readMore() {
        if (!http.channel.config().isAutoRead() && http.isInBody()) {
            http.requestFlush();
        }
    }

    @Override
    void writeResponse(Message response) {
        StringWriter text = new StringWriter().append(prefix());
        try {
            JsonCodec.write(response, new JsonWriter(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(HttpResponseStatus.OK, JSON, bytes(text.append(suffix()).toString()));
    }

    @Override
    PieceEncoder encoder(LargeMessage response) {
        unsized = true;
        return streaming && isChunked()
                ? new SingleChunk(response)
                : new JsonEncoder(
                        response,
                        prefix(),
                        suffix(),
                        piece -> write(HttpResponseStatus.OK, JSON, piece));
    }

    private String prefix() {
        return streaming ? "{\"result\":" : "";
    }

    private String suffix() {
        return streaming ? "}\n" : "";
    }

    @Override
    void writeStatus(RpcStatus status) {
        if (!status.isOk() && (streaming || !responding)) {
            write(httpStatus(status.code()), JSON, bytes(error(status)));
        }
        writeHead(HttpResponseStatus.OK, JSON, 0);
        if (isChunked()) {
            queue("0" + CRLF + CRLF);
        }
        http.requestFlush();
    }

    /**
     * Formats an error as JSON. Different builds of etcd 3.5 use different field names in an error,
     * so the result includes all of those fields.
     */
    private String error(RpcStatus status) {
        JsonObject error = new JsonObject();
        if (streaming) {
            error.addProperty("grpc_code", status.code().number());
            error.addProperty("http_code", httpStatus(status.code()).code());
            error.addProperty("http_status", httpStatus(status.code()).reasonPhrase());
        } else {
            error.addProperty("error", status.message());
        }
        error.addProperty("code", status.code().number());
        error.addProperty("message", status.message());
        return streaming ? "{\"error\":" + error + "}\n" : error.toString();
    }

    private static HttpResponseStatus httpStatus(RpcCode code) {
        return switch (code) {
            case OK -> HttpResponseStatus.OK;
            case CANCELLED -> HttpResponseStatus.REQUEST_TIMEOUT;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE ->
                HttpResponseStatus.BAD_REQUEST;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }

    /**
     * Returns whether the response is sent in chunks. HTTP/1.0 has no chunks, so an HTTP/1.0 stream
     * ends when the connection closes.
     */
    private boolean isChunked() {
        return unsized && request.protocolVersion().isKeepAliveDefault();
    }

    private void write(HttpResponseStatus status, String type, ByteBuf body) {
        writeHead(status, type, body.readableBytes());
        if (request.method().equals(HttpMethod.HEAD)) {
            body.release();
        } else if (isChunked()) {
            queue(Integer.toHexString(body.readableBytes()) + CRLF);
            output.add(body);
            queue(CRLF);
        } else {
            output.add(body);
            http.requestFlush();
        }
    }

    private void writeHead(HttpResponseStatus status, String type, int length) {
        if (responding) {
            return;
        }
        responding = true;
        StringJoiner head = new StringJoiner(CRLF, "", CRLF + CRLF)
                .add("HTTP/1.1 " + status)
                .add("Content-Type: " + type);
        if (isChunked()) {
            head.add("Transfer-Encoding: chunked");
        } else if (!unsized) {
            head.add("Content-Length: " + length);
        }
        if (status.equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            head.add("Allow: GET");
        }
        if (http.isClosing()) {
            head.add("Connection: close");
        }
        queue(head.toString());
    }

    private void queue(String text) {
        output.add(bytes(text));
        http.requestFlush();
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(UTF_8));
    }

    /**
     * Writes a large message of a stream as one chunk, because some clients parse each chunk by
     * itself. A first pass learns the chunk's length, unless one piece is all there is.
     */
    private final class SingleChunk implements PieceEncoder {
        private final LargeMessage message;
        private JsonEncoder pass;
        private @Nullable ByteBuf piece;
        private long length;
        private boolean writing;

        SingleChunk(LargeMessage message) {
            this.message = message;
            pass = new JsonEncoder(message, prefix(), suffix(), measured -> {
                length += measured.readableBytes();
                piece = measured;
            });
        }

        @Override
        public boolean encode(Quota quota) {
            boolean complete = pass.encode(quota);
            ByteBuf last = piece;
            piece = null;
            if (writing) {
                http.requestFlush();
                if (complete) {
                    queue(CRLF);
                }
                return complete;
            }
            if (complete && last != null && last.readableBytes() == length) {
                write(HttpResponseStatus.OK, JSON, last);
                return true;
            }
            if (complete) {
                writing = true;
                writeHead(HttpResponseStatus.OK, JSON, 0);
                queue(Long.toHexString(length) + CRLF);
                pass = new JsonEncoder(message, prefix(), suffix(), output::add);
            }
            return false;
        }

        @Override
        public boolean hasBegun() {
            return writing;
        }
    }
}
