package io.raftd.etcd;

import com.google.protobuf.Message;

import io.netty.channel.EventLoop;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.work.Scheduler;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCall;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcMethod.Kind;
import io.raftd.etcd.rpc.RpcService;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseRevokeRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.metrics.RequestType;
import io.raftd.monitoring.MonitoringPages;
import io.raftd.monitoring.Page;
import io.raftd.node.Node;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.Tokens;
import io.raftd.server.LocalRequests;
import io.raftd.server.RequestLimits;
import io.raftd.server.SweepTimer;
import io.raftd.server.access.PasswordLogins;
import io.raftd.server.store.StoreServices;
import io.raftd.transport.PeerLinks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * raftd's implementation of etcd's v3 API. It tells who makes each call, starts the call, and looks
 * after the open streams.
 */
public final class EtcdApi implements RpcApi {
    private static final long TICK_MS = 100;
    private static final String BEARER = "Bearer ";

    /**
     * A client can mark a stream as requiring a leader. Such a stream ends when this node has known
     * no leader for this many ticks (3 s), so that the client tries another node.
     */
    private static final int MAX_LEADERLESS_TICKS = 30;

    /** As in etcd, a message may be this much larger than the largest write. */
    private static final int MESSAGE_OVERHEAD = 512 << 10;

    /** What the API's clients may use. */
    public record Limits(RequestLimits request, Pool watches) {}

    private final Backend backend;
    private final Pool watchMemory;
    private final MonitoringPages pages;
    private final EtcdMethods methods = new EtcdMethods();
    private final Map<RpcCall, RpcListener> requiringLeader = new HashMap<>();
    private final Map<RpcCall, RpcListener> streams = new HashMap<>();
    private final SweepTimer timer;
    private int leaderlessTicks;

    /**
     * Creates the API and starts its timer. {@code fatal} receives any exception that stops the
     * timer.
     */
    public EtcdApi(
            Node node,
            LocalRequests local,
            PeerLinks links,
            StoreServices services,
            PasswordLogins logins,
            MonitoringPages pages,
            Limits limits,
            EventLoop loop,
            Consumer<Throwable> fatal) {
        watchMemory = limits.watches;
        timer = new SweepTimer(loop, TICK_MS, this::tick, fatal);
        RequestRouter router =
                new RequestRouter(node, local, services.authorizer(), links, loop, timer);
        backend = new Backend(node, router, services, logins, limits.request, loop);
        services.authorizer().onChange(this::rightsChanged);
        this.pages = pages;
    }

    /** Call this after each turn of the node, so that the loss of the leader is noticed at once. */
    public void afterTurn() {
        if (!backend.hasLeader()) {
            timer.hurry();
        }
    }

    @Override
    public List<RpcMethod> methods() {
        return methods.list();
    }

    @Override
    public int maxRequestBytes() {
        return backend.maxWriteBytes() + MESSAGE_OVERHEAD;
    }

    /** A transaction may only read, but that is unknown until its request has been paid for. */
    @Override
    public boolean isWrite(RpcMethod method) {
        Message type = method.request();
        return type instanceof PutRequest
                || type instanceof DeleteRangeRequest
                || type instanceof TxnRequest
                || type instanceof LeaseGrantRequest
                || type instanceof LeaseRevokeRequest;
    }

    @Override
    public Scheduler scheduler() {
        return backend.services().scheduler();
    }

    @Override
    public RpcStatus unknownMethod(String path) {
        return EtcdErrors.unimplemented(path);
    }

    @Override
    public CompletableFuture<Page> page(String path, List<String> parameters) {
        return pages.buildAsync(path, parameters);
    }

    @Override
    public ClientMeter meter(Credentials presented) {
        return backend.router().meter(backend.authorizer().identify(presented));
    }

    @Override
    public RpcService connect(Credentials presented, Pool.Account requests) {
        Pool.Account watches = watchMemory.account(presented);
        var client = new LocalRequests.Client(ThreadLocalRandom.current().nextLong(), requests);
        return rpc -> {
            Caller caller = backend.authorizer().identify(withToken(presented, rpc));
            requests.assignTo(caller);
            watches.assignTo(caller);
            return start(new EtcdCall(backend, caller, client, watches, rpc, rpc::close));
        };
    }

    /** The expiry of a token counts only here, so it ends no stream. */
    private static Credentials withToken(Credentials presented, RpcCall rpc) {
        String value = rpc.metadata("token");
        value = value == null || value.isEmpty() ? rpc.metadata("authorization") : value;
        if (value == null || value.isEmpty()) {
            return presented;
        }
        String token = value.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? value.substring(BEARER.length())
                : value;
        return presented.withToken(
                Tokens.hasExpired(token, System.currentTimeMillis()) ? "" : token);
    }

    private void rightsChanged() {
        Map.copyOf(streams).forEach((rpc, listener) -> {
            if (rpc.isOpen()) {
                listener.onRightsChanged();
            }
        });
    }

    private RpcListener start(EtcdCall call) {
        RpcMethod method = call.rpc().method();
        // A new stream may wait briefly for a leader. Clients reopen their watches just after a
        // leader has died or this node has restarted, when no leader is known yet. If the node
        // refused such a watch, the client would never retry it.
        // The login that comes before it needs no leader.
        boolean mayWait = method.kind() != Kind.UNARY && leaderlessTicks < MAX_LEADERLESS_TICKS
                || method.request() instanceof AuthenticateRequest;
        if (!backend.hasLeader() && call.requiresLeader() && !mayWait) {
            backend.router().countLeaderless(typeOf(method));
            call.fail(EtcdErrors.NO_LEADER);
            return _ -> {};
        }
        RpcListener listener = methods.serve(call);
        if (method.kind() != Kind.UNARY) {
            // Closed streams must not pile up.
            timer.hurry();
            streams.put(call.rpc(), listener);
            if (call.requiresLeader()) {
                requiringLeader.put(call.rpc(), listener);
            }
        }
        return listener;
    }

    /** Returns how the metrics count a call that fails before it becomes a native request. */
    private static RequestType typeOf(RpcMethod method) {
        return switch (method.path().substring(1, method.path().lastIndexOf('/'))) {
            case "etcdserverpb.KV", "v3lockpb.Lock", "v3electionpb.Election" -> RequestType.TXN;
            case "etcdserverpb.Lease" -> RequestType.LEASE;
            case "etcdserverpb.Watch" -> RequestType.HISTORY;
            default -> RequestType.OTHER;
        };
    }

    private void tick() {
        backend.router().tick();
        requiringLeader.keySet().removeIf(rpc -> !rpc.isOpen());
        streams.keySet().removeIf(rpc -> !rpc.isOpen());
        leaderlessTicks = backend.hasLeader() ? 0 : leaderlessTicks + 1;
        if (leaderlessTicks > 0) {
            timer.hurry();
        }
        if (leaderlessTicks >= MAX_LEADERLESS_TICKS) {
            Map.copyOf(requiringLeader).forEach((rpc, listener) -> {
                rpc.close(EtcdErrors.NO_LEADER);
                listener.onCancel();
            });
        }
    }
}
