package io.raftd.etcd.server;

import io.netty.buffer.ByteBuf;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.rpc.RpcCode;

import org.jspecify.annotations.Nullable;

/** Finds the JSON objects in a request body that arrives in pieces. It looks at each byte once. */
final class JsonSplitter {
    private final int maxBytes;

    private int scanned;
    private int fields;
    private int depth;
    private boolean inString;
    private boolean escaped;

    /** Twice {@code maxRequestBytes} leaves space for the largest request in base64. */
    JsonSplitter(int maxRequestBytes) {
        maxBytes = 2 * maxRequestBytes;
    }

    /** Returns about how many fields the object has that {@link #next} has just returned. */
    int fields() {
        return fields;
    }

    /** Reads the next object. If it is incomplete, leaves it in the buffer and returns null. */
    @Nullable
    ByteBuf next(ByteBuf in) throws GrpcException {
        while (scanned < in.readableBytes()) {
            byte next = in.getByte(in.readerIndex() + scanned);
            if (scanned == 0 && next != '{') {
                if (!Character.isWhitespace(in.readByte())) {
                    throw new GrpcException(
                            RpcCode.INVALID_ARGUMENT, "the request is not a JSON object");
                }
                continue;
            }
            fields = scanned == 0 ? 0 : fields;
            GrpcFormat.checkSize(++scanned, maxBytes);
            if (inString) {
                inString = escaped || next != '"';
                escaped = !escaped && next == '\\';
            } else if (next == '"') {
                inString = true;
            } else if (next == '{') {
                depth++;
                IncomingCall.checkFields(++fields);
            } else if (next == ',') {
                IncomingCall.checkFields(++fields);
            } else if (next == '}' && --depth == 0) {
                ByteBuf object = in.readSlice(scanned);
                scanned = 0;
                return object;
            }
        }
        return null;
    }
}
