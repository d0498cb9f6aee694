package io.raftd.server;

import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.ClientTable;
import io.raftd.capacity.clients.Pool;
import io.raftd.metrics.RequestType;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.security.Denial;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;

import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Accepts requests from code within this process. Adapters for other protocols, such as etcd's API,
 * submit their requests here. These requests have the same limits, timeouts and metrics as requests
 * that arrive on a client connection. Use this class only on the event loop.
 */
public final class LocalRequests {
    private final ClientService service;
    private final ClientOutput output;

    /**
     * Pays for the requests. Their clients have already paid for the calls that they were made
     * from, and may have nothing left. This account may use the pool's reserve, so that such calls
     * still finish.
     */
    private final Pool.Account shared;

    private final Client self;
    private final ClientTable clients;

    /** The adapter counts each call itself, because one may take several requests. */
    private final ClientMeter uncounted = ClientTable.unlisted();

    private final Set<ClientRequest<?>> waiting = new LinkedHashSet<>();

    /**
     * A connection of the adapter.
     *
     * @param id tells the connection from all others, also from those of other nodes
     * @param account pays for a request when other clients have used up the shared account
     */
    public record Client(long id, Pool.Account account) {}

    /**
     * Receives the one response to a request, either at once or in a later iteration of the event
     * loop.
     */
    public interface Receiver {
        void receive(Response response, byte[] body);

        /** Returns whether the response is still wanted. If not, a waiting write is dropped. */
        default boolean isWanted() {
            return true;
        }

        /** Returns how long the request has waited in earlier attempts, in ns. */
        default long waitedNs() {
            return 0;
        }
    }

    LocalRequests(ClientService service, ClientOutput output, Pool requests, ClientTable clients) {
        shared = requests.nodeAccount("the etcd API");
        self = new Client(0, shared);
        this.clients = clients;
        this.service = service;
        this.output = output;
    }

    /** Answers a request with its denial, which counts in the metrics. */
    public void deny(Caller caller, Request request, Denial denial, Receiver receiver) {
        arrival(caller, self, request, receiver).answer(ClientResponse.denied(denial));
    }

    public ClientMeter meter(Caller caller) {
        return clients.of(caller);
    }

    /** Carries out a request that the authorizer has allowed. */
    public void send(Caller caller, Client client, Request request, Receiver receiver) {
        service.requests()
                .execute(arrival(caller, client, request, receiver), request, Frame.EMPTY);
    }

    /** Returns the client that stands for this node itself. */
    public Client self() {
        return self;
    }

    /** Answers once the store is recent enough for a read, which the caller then does itself. */
    public void barrier(
            Caller caller, Client client, Request read, boolean stale, Receiver receiver) {
        service.requests()
                .barrier(service.arrival(new Origin(client, receiver), caller, 0, 0, read), stale);
    }

    /** Records in the metrics a request that failed without having been sent. */
    public void countFailure(RequestType type, ErrorCode code, long ns) {
        Objects.requireNonNull(service.requests().meters().get(type))
                .record(Response.newBuilder().setCode(code.number()), ns);
    }

    private ClientRequest.Arrival arrival(
            Caller caller, Client client, Request request, Receiver receiver) {
        Origin origin = new Origin(client, receiver);
        return service.arrival(origin, caller, 0, request.getSerializedSize(), request);
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    void expire(long now, NodeStatus status) {
        if (!waiting.isEmpty()) {
            // etcd's clients set deadlines of their own, and need no interim response.
            waiting.forEach(pending -> service.extend(pending, now));
            waiting.stream()
                    .filter(pending -> pending.deadline() - now <= 0)
                    .toList()
                    .forEach(late -> late.expire(status));
        }
    }

    private final class Origin implements RequestOrigin {
        private final Client client;
        private final Receiver receiver;

        Origin(Client client, Receiver receiver) {
            this.client = client;
            this.receiver = receiver;
        }

        @Override
        public Place placeOf(Request write) {
            return new Place(client.id, receiver.waitedNs());
        }

        @Override
        public boolean isOpen() {
            return receiver.isWanted();
        }

        @Override
        public ClientMeter meter() {
            return uncounted;
        }

        @Override
        public Watching watches() {
            throw new IllegalArgumentException("a watch needs a connection");
        }

        @Override
        public ClientOutput output() {
            return output;
        }

        @Override
        public Pool.Account account(Request request, int bytes) {
            Pool.Account usual = RequestOrigin.forKind(shared, request);
            return usual.hasSpaceFor(bytes)
                    ? usual
                    : RequestOrigin.forKind(client.account, request);
        }

        @Override
        public void await(ClientRequest<?> pending) {
            waiting.add(pending);
            service.expectDeadline();
        }

        @Override
        public void settle(ClientRequest<?> pending, ClientResponse answer) {
            if (waiting.remove(pending)) {
                answer(pending.id(), answer);
            }
        }

        @Override
        public void answer(long id, ClientResponse answer) {
            receiver.receive(answer.response(), answer.body());
        }
    }
}
