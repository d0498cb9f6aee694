package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.netty.util.concurrent.Ticker;
import io.raftd.assembly.NodeAssembly;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.ClientTable;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.MemorySemaphore;
import io.raftd.metrics.RequestType;
import io.raftd.node.Node;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Welcome;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.server.RequestDispatcher;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;
import io.raftd.text.Advice;
import io.raftd.transport.HandshakeInfo;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stands in for the client connections of one simulated process, so that it answers raftctl. */
public final class SimServer {
    private final Simulator world;
    private final Incarnation process;
    private final Pools pools;
    private final HandshakeInfo handshake;
    private final RequestDispatcher requests;
    private final Node node;

    SimServer(
            Simulator world, Incarnation process, NodeAssembly assembly, HandshakeInfo handshake) {
        this.world = world;
        this.process = process;
        node = assembly.node();
        pools = assembly.pools();
        requests = assembly.requests();
        this.handshake = handshake;
    }

    public boolean isClosed() {
        return !process.isAlive();
    }

    /** Returns why the node refuses its clients, or null. */
    public @Nullable Advice refusal() {
        return process.sockets().links().refusal();
    }

    public Welcome welcome() {
        return handshake.welcome();
    }

    /** Runs the action once the process runs, unless it ends before. */
    public void whenAwake(Runnable action) {
        process.whenAwake(action);
    }

    public void execute(long id, Request request, byte[] body, Consumer<ClientResponse> client) {
        long timeout = request.getTimeoutMs() * SimPlan.MILLISECOND;
        requests.execute(
                new ClientRequest.Arrival(
                        new Origin(client, timeout),
                        new ClientRequest.Clearance(
                                Caller.NODE, request, process.services().authorizer()),
                        id,
                        request.getSerializedSize(),
                        0,
                        timeout,
                        requireNonNull(requests.meters().get(RequestType.of(request))),
                        ClientTable.unlisted().answersTo(request),
                        Ticker.newMockTicker()),
                request,
                body);
    }

    /** The origin of a single request. */
    private final class Origin implements RequestOrigin {
        private final Pool.Account account = pools.requests().account(Credentials.ANYONE);
        private final Consumer<ClientResponse> client;
        private final long timeout;
        private boolean settled;

        Origin(Consumer<ClientResponse> client, long timeout) {
            this.client = client;
            this.timeout = timeout;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public ClientMeter meter() {
            return ClientTable.unlisted();
        }

        @Override
        public Watching watches() {
            throw new UnsupportedOperationException("the operator watches no keys");
        }

        @Override
        public ClientOutput output() {
            return new ClientOutput(
                    process.services().scheduler(), new MemorySemaphore(pools.answerBytes()));
        }

        @Override
        public Pool.Account account(Request request, int bytes) {
            return RequestOrigin.forKind(account, request);
        }

        @Override
        public void await(ClientRequest<?> pending) {
            world.events().after(timeout, () -> whenAwake(() -> pending.expire(node.status())));
        }

        @Override
        public void settle(ClientRequest<?> pending, ClientResponse answer) {
            if (!settled) {
                settled = true;
                client.accept(answer);
            }
        }

        @Override
        public void answer(long id, ClientResponse answer) {
            client.accept(answer);
        }
    }
}
