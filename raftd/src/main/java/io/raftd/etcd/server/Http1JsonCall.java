package io.raftd.etcd.server;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** A call of the JSON API over HTTP/1. A response of unknown length is sent in chunks. */
final class Http1JsonCall extends JsonCall {
    private static final String CRLF = "\r\n";

    private final JsonConnection http;
    private boolean chunked;

    Http1JsonCall(JsonConnection http, HttpRequest request) {
        super(http, request);
        this.http = http;
        if (HttpUtil.is100ContinueExpected(request)) {
            queue("HTTP/1.1 100 Continue" + CRLF + CRLF);
        }
    }

    @Override
    void readMore() {
        if (!http.channel.config().isAutoRead() && http.isInBody()) {
            http.requestFlush();
        }
    }

    @Override
    PieceEncoder encoder(LargeMessage response) {
        return isStreaming() && hasChunks() ? new SingleChunk(response) : super.encoder(response);
    }

    /** HTTP/1.0 has no chunks, so there a response of unknown length ends with the connection. */
    private boolean hasChunks() {
        return request.protocolVersion().isKeepAliveDefault();
    }

    @Override
    void sendHead(HttpResponseStatus status, String type, int length) {
        chunked = length == UNSIZED && hasChunks();
        StringJoiner head = new StringJoiner(CRLF, "", CRLF + CRLF)
                .add("HTTP/1.1 " + status)
                .add("Content-Type: " + type);
        if (chunked) {
            head.add("Transfer-Encoding: chunked");
        } else if (length != UNSIZED) {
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

    @Override
    void sendBody(ByteBuf piece) {
        if (chunked) {
            queue(Integer.toHexString(piece.readableBytes()) + CRLF);
            output.add(piece);
            queue(CRLF);
        } else {
            output.add(piece);
            http.requestFlush();
        }
    }

    @Override
    void sendEnd() {
        if (chunked) {
            queue("0" + CRLF + CRLF);
        }
        http.requestFlush();
    }

    private void queue(String text) {
        output.add(bytes(text));
        http.requestFlush();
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
        public boolean encode(WorkBudget budget) {
            boolean complete = pass.encode(budget);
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
