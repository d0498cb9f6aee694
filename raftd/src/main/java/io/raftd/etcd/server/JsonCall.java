package io.raftd.etcd.server;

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
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * One call of etcd's JSON API, which consists of an HTTP request and its response. In a streaming
 * response, each message is one line of JSON. A subclass frames the response for its HTTP version.
 */
abstract class JsonCall extends IncomingCall {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    /** Stands for the length of a response that is not known yet. */
    static final int UNSIZED = -1;

    final HttpRequest request;

    private final JsonSplitter splitter;
    private boolean streaming;

    /** Whether the length of the response is unknown when its head is written. */
    private boolean unsized;

    private boolean responding;

    JsonCall(RpcConnection connection, HttpRequest request) {
        super(connection);
        this.request = request;
        splitter = new JsonSplitter(connection.server.api.maxRequestBytes());
    }

    abstract void sendHead(HttpResponseStatus status, String type, int length);

    abstract void sendBody(ByteBuf piece);

    abstract void sendEnd();

    void begin(RpcMethod called) {
        streaming = called.kind() != RpcMethod.Kind.UNARY;
        unsized = streaming;
        start(
                connection.service,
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
        GrpcFormat.checkSize(message.getSerializedSize(), connection.server.api.maxRequestBytes());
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
        return new JsonEncoder(
                response, prefix(), suffix(), piece -> write(HttpResponseStatus.OK, JSON, piece));
    }

    final boolean isStreaming() {
        return streaming;
    }

    final String prefix() {
        return streaming ? "{\"result\":" : "";
    }

    final String suffix() {
        return streaming ? "}\n" : "";
    }

    @Override
    void writeStatus(RpcStatus status) {
        if (!status.isOk() && (streaming || !responding)) {
            write(httpStatus(status.code()), JSON, bytes(error(status)));
        }
        writeHead(HttpResponseStatus.OK, JSON, 0);
        sendEnd();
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
        if (!status.cause().isEmpty()) {
            error.addProperty("cause", status.cause());
        }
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

    final void write(HttpResponseStatus status, String type, ByteBuf body) {
        writeHead(status, type, body.readableBytes());
        if (request.method().equals(HttpMethod.HEAD)) {
            body.release();
        } else {
            sendBody(body);
        }
    }

    final void writeHead(HttpResponseStatus status, String type, int length) {
        if (!responding) {
            responding = true;
            sendHead(status, type, unsized ? UNSIZED : length);
        }
    }

    static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(UTF_8));
    }
}
