package io.raftd.etcd.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http2.Http2Headers;
import io.raftd.etcd.grpc.Http2Link;
import io.raftd.security.Caller;

/**
 * The server's side of a gRPC connection. Each HTTP/2 stream that the client opens carries one
 * call.
 */
final class GrpcConnection extends RpcConnection implements Http2Link.Owner {
    private final Http2Link link;

    GrpcConnection(RpcServer server, Channel channel, Caller caller) {
        super(server, channel, caller);
        link = new Http2Link(channel, true, this);
    }

    @Override
    ChannelHandler decoder() {
        return link;
    }

    @Override
    void writeOutput() {
        link.flush();
    }

    @Override
    void drain() {
        link.goAway();
    }

    @Override
    public void onStream(int id, Http2Headers headers) {
        new GrpcCall(this, link, id, headers).route();
    }
}
