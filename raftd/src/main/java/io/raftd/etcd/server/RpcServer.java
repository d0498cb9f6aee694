package io.raftd.etcd.server;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.Ticker;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.Lane;
import io.raftd.capacity.work.RunningClock;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.security.Credentials;
import io.raftd.server.SweepTimer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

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
    final Ticker ticker;
    final RunningClock clock;
    final Map<AsciiString, RpcMethod> grpcMethods = new HashMap<>();
    final Map<String, RpcMethod> jsonMethods = new HashMap<>();

    private final Set<RpcConnection> connections = new LinkedHashSet<>();
    private final Lane lane;
    private final SweepTimer timer;
    private Iterator<RpcConnection> unswept = Collections.emptyIterator();

    RpcServer(EventLoop loop, RpcApi api, Pools pools, Consumer<Throwable> fatal) {
        this.api = api;
        ticker = loop.ticker();
        clock = new RunningClock(ticker.nanoTime());
        lane = api.scheduler().lane();

        budget = new CallBudget(pools);
        timer = new SweepTimer(loop, SWEEP_MS, this::beginSweep, fatal);
        for (RpcMethod method : api.methods()) {
            grpcMethods.put(AsciiString.of(method.path()), method);
            method.jsonPaths().forEach(path -> jsonMethods.put(path, method));
        }
    }

    /** Adds the handlers for gRPC or for JSON to the end of a channel's pipeline. */
    void serve(Channel channel, Credentials caller, boolean http2) {
        RpcConnection connection = http2
                ? new Http2Connection(this, channel, caller)
                : new JsonConnection(this, channel, caller);
        connections.add(connection);
        channel.pipeline().addLast(connection.decoder(), connection);
        expectTimeout();
    }

    /** Makes the sweeps frequent, because a connection or a call has become active. */
    void expectTimeout() {
        timer.hurry();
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
        timer.stop();
    }

    private void beginSweep() {
        long now = ticker.nanoTime();
        clock.advance(now);
        if (unswept.hasNext()) {
            timer.hurry();
        } else if (!connections.isEmpty()) {
            lane.submit(sweep(now));
        }
    }

    /** Returns a job that checks the timeouts of all connections and their calls. */
    Job sweep(long now) {
        Iterator<RpcConnection> rest = List.copyOf(connections).iterator();
        unswept = rest;
        long running = clock.at(now);
        return budget -> {
            while (rest.hasNext() && !budget.isUsedUp()) {
                RpcConnection connection = rest.next();
                budget.spend(WorkBudget.KEY * (1L + connection.calls.size()));
                connection.sweep(now, running);
                if (!connection.isQuiet(now)) {
                    timer.hurry();
                }
            }
            return rest.hasNext();
        };
    }

    void closed(RpcConnection connection) {
        connections.remove(connection);
    }
}
