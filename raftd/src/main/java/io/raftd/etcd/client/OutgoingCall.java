package io.raftd.etcd.client;

import com.google.protobuf.Parser;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.http2.InputBuffer;
import io.raftd.etcd.http2.LinkStream;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;

import org.jspecify.annotations.Nullable;

/**
 * The base class for a gRPC call that a client makes. It decodes the server's responses and final
 * status, and passes them to the subclass. It runs on the client's event loop.
 */
abstract class OutgoingCall<R> implements LinkStream.Receiver {
    /** The call's stream, or null if the call has not started or has ended. */
    @Nullable
    LinkStream stream;

    private final GrpcClient client;
    private final Parser<R> parser;
    private final InputBuffer input = new InputBuffer();

    OutgoingCall(GrpcClient client, Parser<R> parser) {
        this.client = client;
        this.parser = parser;
    }

    abstract void onResponse(R response);

    abstract void onEnd(RpcStatus status);

    /** Lets the server send more. */
    void acknowledge() {
        if (stream != null) {
            stream.acknowledge();
        }
    }

    @Override
    public void onHeaders(Http2Headers headers, boolean last) {
        if (last) {
            end(GrpcFormat.statusOf(headers));
        }
    }

    @Override
    public void onData(ByteBuf data, boolean last) {
        ByteBuf in = input.with(data);
        try {
            for (R next;
                    (next = GrpcFormat.decode(in, parser::parseFrom, client.maxResponseBytes))
                            != null; ) {
                onResponse(next);
            }
            input.keep(in);
            acknowledge();
            if (last) {
                end(new RpcStatus(RpcCode.INTERNAL, "the response has no gRPC status"));
            }
        } catch (GrpcException e) {
            end(e.status());
        }
    }

    @Override
    public void onClosed() {
        if (stream != null) {
            end(client.unavailable());
        }
    }

    void end(RpcStatus status) {
        LinkStream ended = stream;
        if (ended == null) {
            return;
        }
        stream = null;
        if (ended.inputEnded) {
            ended.close();
        } else {
            ended.reset(Http2Error.CANCEL);
        }
        onEnd(status);
    }
}
