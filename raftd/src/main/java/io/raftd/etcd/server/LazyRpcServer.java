package io.raftd.etcd.server;

import io.netty.channel.Channel;
import io.raftd.capacity.clients.Pools;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.security.Credentials;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the server for etcd's API ({@link RpcServer}) only when the first HTTP client connects. A
 * node without such clients therefore loads none of the classes for HTTP and for etcd's messages.
 */
public final class LazyRpcServer {
    private final Supplier<RpcApi> api;
    private final Pools pools;
    private final Consumer<Throwable> fatal;
    private @Nullable RpcServer server;
    private boolean draining;

    public LazyRpcServer(Supplier<RpcApi> api, Pools pools, Consumer<Throwable> fatal) {
        this.fatal = fatal;
        this.pools = pools;
        this.api = api;
    }

    /** Takes over a connection, unless the node is stopping. */
    public void serve(Channel channel, Credentials caller, boolean http2) {
        if (draining) {
            channel.close();
            return;
        }
        if (server == null) {
            server = new RpcServer(channel.eventLoop(), api.get(), pools, fatal);
        }
        server.serve(channel, caller, http2);
    }

    /** Tells the clients to start their further calls at another node. */
    public void drain() {
        draining = true;
        if (server != null) {
            server.drain();
        }
    }

    /** Returns whether any unary call waits for its answer. */
    public boolean isBusy() {
        return server != null && server.isBusy();
    }

    /** Fails the open calls, and closes the connections. */
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
