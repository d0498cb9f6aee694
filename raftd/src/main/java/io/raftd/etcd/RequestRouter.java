package io.raftd.etcd;

import io.netty.channel.EventLoop;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.etcd.LeaderConnection.Call;
import io.raftd.metrics.RequestType;
import io.raftd.node.Node;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.Actions;
import io.raftd.security.Caller;
import io.raftd.security.Denial;
import io.raftd.security.Permissions;
import io.raftd.server.LocalRequests;
import io.raftd.server.SweepTimer;
import io.raftd.server.access.Authorizer;
import io.raftd.server.store.AccountRequests;
import io.raftd.transport.PeerLinks;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Routes the requests of etcd clients. This node serves the reads itself, and sends the writes to
 * the leader. A request that was refused without any effect is retried, so clients do not notice a
 * short election. A write with an unknown outcome is repeated only if repeating it is harmless.
 */
public final class RequestRouter {
    /** How long a request is retried. This is etcd's default timeout for requests. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(7);

    private static final long MAX_BACKOFF_MS = 50;

    /** How long a former leader may take to answer the requests that it still has. */
    private static final long LEADERSHIP_TRANSFER_MS = 300;

    private final Node node;
    private final ReplicaId self;
    private final LocalRequests local;
    private final Authorizer authorizer;
    private final PeerLinks links;
    private final EventLoop loop;
    private final SweepTimer timer;
    private @Nullable Route route;

    /** The way to a leader. */
    private record Route(ReplicaId leader, Forwarder forwarder) {}

    public RequestRouter(
            Node node,
            LocalRequests local,
            Authorizer authorizer,
            PeerLinks links,
            EventLoop loop,
            SweepTimer timer) {
        this.timer = timer;
        this.authorizer = authorizer;
        this.node = node;
        this.self = node.status().self();
        this.local = local;
        this.links = links;
        this.loop = loop;
    }

    /** Answers whether the caller may send a request, without sending it. */
    void authorize(Caller caller, Request request, LocalRequests.Receiver receiver) {
        authorizer.check(caller, now -> Permissions.denial(now, request), (now, denial) -> {
            if (denial == null) {
                receiver.receive(Response.getDefaultInstance(), Frame.EMPTY);
            } else {
                local.deny(now, request, denial, (response, body) -> {
                    meter(now).answersTo(request).count(response);
                    receiver.receive(response, body);
                });
            }
        });
    }

    /**
     * Sends a request if the caller may send its equivalent. Retries end when {@code wanted}
     * returns false. The receiver gets exactly one response.
     */
    void send(
            Caller caller,
            LocalRequests.Client client,
            Request equivalent,
            Request request,
            BooleanSupplier wanted,
            LocalRequests.Receiver receiver) {
        boolean alone = request.hasSnapshotTake() || request.hasSnapshotRead();
        new Delivery(
                        caller,
                        client,
                        equivalent,
                        request,
                        alone,
                        wanted,
                        receiver,
                        (checked, to) -> local.send(checked, client, request, to))
                .attempt();
    }

    /** Calls {@link LocalRequests#barrier}, with the retries of {@link #send}. */
    void barrier(
            Caller caller,
            LocalRequests.Client client,
            Request read,
            boolean stale,
            BooleanSupplier wanted,
            LocalRequests.Receiver receiver) {
        new Delivery(
                        caller,
                        client,
                        read,
                        read,
                        stale,
                        wanted,
                        receiver,
                        (checked, to) -> local.barrier(checked, client, read, stale, to))
                .attempt();
    }

    ClientMeter meter(Caller caller) {
        return local.meter(caller);
    }

    /** Records in the metrics a call that was refused at once, for lack of a leader. */
    public void countLeaderless(RequestType type) {
        local.countFailure(type, ErrorCode.NO_LEADER, 0);
    }

    /** Looks after the connections to the leader. Call this at each run of the timer. */
    public void tick() {
        leaveFormerLeader();
        if (route != null) {
            route.forwarder.tick(loop.ticker().nanoTime(), node.leastHorizon());
            if (!route.forwarder.isQuiet()) {
                timer.hurry();
            }
        }
    }

    private void leaveFormerLeader() {
        if (route != null && !route.leader.equals(node.leader())) {
            loop.schedule(route.forwarder::close, LEADERSHIP_TRANSFER_MS, TimeUnit.MILLISECONDS);
            route = null;
        }
    }

    private void forward(ReplicaId leader, Call call) {
        leaveFormerLeader();
        if (route == null) {
            Member member = member(leader);
            if (member == null) {
                LeaderConnection.fail(call.receiver(), ErrorCode.NO_LEADER);
                return;
            }
            route = new Route(leader, new Forwarder(() -> connect(member)));
        }
        timer.hurry();
        route.forwarder.send(call);
    }

    /** Opens a connection to the leader, which may have a new address by now. */
    private LeaderConnection connect(Member leader) {
        Member current = Objects.requireNonNullElse(member(leader.replica()), leader);
        return new LeaderConnection(
                owner -> links.forwardTo(current, owner), loop.ticker()::nanoTime, loop);
    }

    private @Nullable Member member(ReplicaId replica) {
        Configuration members = node.status().membership().configuration();
        return members == null ? null : members.member(replica);
    }

    /**
     * The leader cannot see the caller's credentials, but logs its name, checks its leases, and
     * makes sure that no right has gone since this node's check.
     */
    private static Request onBehalfOf(Caller caller, Request request) {
        Request.Builder forwarded = request.toBuilder().setCaller(caller.name()).setPatient(true);
        if (!caller.prefix().isEmpty() && request.hasTxn()) {
            forwarded.getTxnBuilder().setPrefix(caller.prefix());
        }
        return forwarded.build();
    }

    /** Any node can confirm that authentication was never on. */
    private static boolean needsLeader(Caller caller, Request request) {
        return request.hasAuthChange() && !AccountRequests.onlyConfirms(request, caller.accounts())
                || Permissions.writes(request);
    }

    /** Sends one request, and retries it until there is a final answer. */
    private final class Delivery implements LocalRequests.Receiver {
        private Caller caller;
        private final LocalRequests.Client client;
        private final Request equivalent;
        private final Request request;
        private final boolean withoutLeader;
        private final BooleanSupplier wanted;
        private final LocalRequests.Receiver receiver;
        private final BiConsumer<Caller, LocalRequests.Receiver> serveHere;
        private final long start = loop.ticker().nanoTime();
        private long backoffMs = 1;
        private boolean isRetry;

        /** Whether this node served the last attempt, and so has counted its answer. */
        private boolean counted;

        Delivery(
                Caller caller,
                LocalRequests.Client client,
                Request equivalent,
                Request request,
                boolean withoutLeader,
                BooleanSupplier wanted,
                LocalRequests.Receiver receiver,
                BiConsumer<Caller, LocalRequests.Receiver> serveHere) {
            this.client = client;
            this.equivalent = equivalent;
            this.caller = caller;
            this.request = request;
            this.wanted = wanted;
            this.receiver = receiver;
            this.withoutLeader = withoutLeader;
            this.serveHere = serveHere;
        }

        void attempt() {
            authorizer.check(caller, now -> Permissions.denial(now, equivalent), this::route);
        }

        private void route(Caller checked, @Nullable Denial denial) {
            ReplicaId leader = node.leader();
            caller = checked;
            counted = false;
            if (denial != null) {
                counted = true;
                local.deny(caller, request, denial, this);
            } else if (leader == null && !withoutLeader) {
                // Fail without passing the request to the node. Otherwise the node's metrics would
                // count each retry as a failed request.
                LeaderConnection.fail(this, ErrorCode.NO_LEADER);
            } else if (leader == null || leader.equals(self) || !needsLeader(caller, request)) {
                counted = true;
                serveHere.accept(caller, this);
            } else {
                forward(leader, new Call(client.id(), onBehalfOf(caller, request), isRetry, this));
            }
        }

        @Override
        public void receive(Response response, byte[] body) {
            if (!mayRetry(ErrorCode.of(response.getCode())) || waitedNs() > RETRY_NS) {
                finish(response, body);
                return;
            }
            backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
            loop.schedule(() -> retry(response), backoffMs, TimeUnit.MILLISECONDS);
        }

        @Override
        public boolean isWanted() {
            return wanted.getAsBoolean();
        }

        @Override
        public long waitedNs() {
            return loop.ticker().nanoTime() - start;
        }

        private void retry(Response last) {
            if (isWanted()) {
                isRetry = true;
                attempt();
            } else {
                finish(last, Frame.EMPTY);
            }
        }

        private void finish(Response response, byte[] body) {
            ErrorCode code = ErrorCode.of(response.getCode());
            if (!counted && (code == ErrorCode.NO_LEADER || code == ErrorCode.UNKNOWN_OUTCOME)) {
                local.countFailure(RequestType.of(request), code, waitedNs());
            }
            if (code != null
                    && code != ErrorCode.DENIED
                    && Permissions.isAudited(caller, request)) {
                caller.record(Actions.of(request), code, null);
            }
            meter(caller).answersTo(request).count(response);
            receiver.receive(response, body);
        }

        private boolean mayRetry(@Nullable ErrorCode code) {
            return code == ErrorCode.UNKNOWN_OUTCOME
                    ? request.getLease().hasRenew()
                    : code == ErrorCode.NOT_LEADER
                            || code == ErrorCode.NO_LEADER
                            || code == ErrorCode.BUSY;
        }
    }
}
