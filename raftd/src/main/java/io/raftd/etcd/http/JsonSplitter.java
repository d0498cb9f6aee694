package io.raftd.etcd.http;

import io.netty.buffer.ByteBuf;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCode;

import org.jspecify.annotations.Nullable;

/** Finds the JSON objects in a request body that arrives in pieces. It looks at each byte once. */
final class JsonSplitter {
    /**
     * The size limit of one JSON object. The largest request still fits when it is encoded in
     * base64.
     */
    private static final int MAX_BYTES = 2 * RpcApi.MAX_REQUEST_BYTES;

    private int scanned;
    private int fields;
    private int depth;
    private boolean inString;
    private boolean escaped;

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
            GrpcFormat.checkSize(++scanned, MAX_BYTES);
            if (inString) {
                inString = escaped || next != '"';
                escaped = !escaped && next == '\\';
            } else if (next == '"') {
                inString = true;
            } else if (next == '{') {
                depth++;
                RequestFields.checkCount(++fields);
            } else if (next == ',') {
                RequestFields.checkCount(++fields);
            } else if (next == '}' && --depth == 0) {
                ByteBuf object = in.readSlice(scanned);
                scanned = 0;
                fields = 0;
                return object;
            }
        }
        return null;
    }
}
