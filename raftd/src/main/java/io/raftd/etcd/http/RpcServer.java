package io.raftd.etcd.http;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.Future;
import io.raftd.budget.Pool;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcService;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.security.Caller;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The server for a node's etcd-compatible API. It tracks the gRPC and JSON connections, checks
 * their timeouts, and closes the connections at shutdown.
 */
final class RpcServer {
    private static final long SWEEP_MS = 50;
    private static final RpcStatus STOPPED =
            new RpcStatus(RpcCode.UNAVAILABLE, "etcdserver: server stopped");

    final RpcApi api;
    final CallBudget budget;
    final Map<AsciiString, RpcMethod> grpcMethods = new HashMap<>();
    final Map<String, RpcMethod> jsonMethods = new HashMap<>();

    /** The service for the node's own health checks. */
    final RpcService ownService;

    private final EventLoop loop;
    private final Set<RpcConnection> connections = new LinkedHashSet<>();
    private @Nullable Future<?> sweeping;

    /** Creates a server. Unread responses may use as much memory as requests, up to 64 MiB. */
    RpcServer(EventLoop loop, RpcApi api, Pool requests) {
        this.loop = loop;
        this.api = api;
        ownService = api.connect(Caller.ANYONE);
        budget = new CallBudget(requests);
        for (RpcMethod method : api.methods()) {
            grpcMethods.put(AsciiString.of(method.path()), method);
            method.jsonPaths().forEach(path -> jsonMethods.put(path, method));
        }
    }

    /** Adds the handlers for gRPC or for JSON to the end of a channel's pipeline. */
    void serve(Channel channel, Caller caller, boolean http2) {

        RpcConnection connection = http2
                ? new GrpcConnection(this, channel, caller)
                : new JsonConnection(this, channel, caller);
        connections.add(connection);
        channel.pipeline().addLast(connection.decoder(), connection);
        if (sweeping == null) {
            sweeping = loop.scheduleWithFixedDelay(
                    () -> sweep(System.nanoTime()), SWEEP_MS, SWEEP_MS, TimeUnit.MILLISECONDS);
        }
    }

    void drain() {
        List.copyOf(connections).forEach(RpcConnection::drain);
    }

    boolean isBusy() {
        return connections.stream().anyMatch(RpcConnection::isBusy);
    }

    void close() {
        drain();
        List.copyOf(connections).forEach(connection -> connection.close(STOPPED));
    }

    void sweep(long now) {
        List.copyOf(connections).forEach(connection -> connection.sweep(now));
    }

    void closed(RpcConnection connection) {
        connections.remove(connection);
        if (connections.isEmpty() && sweeping != null) {
            sweeping.cancel(false);
            sweeping = null;
        }
    }
}
