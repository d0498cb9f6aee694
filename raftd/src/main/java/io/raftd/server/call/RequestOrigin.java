package io.raftd.server.call;

import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.Request;
import io.raftd.security.Permissions;

/**
 * A source of requests, to which the node also sends the responses. The source is either a client
 * connection or a component within this process.
 */
public interface RequestOrigin {
    /** Opens and cancels watches, which go by the id of the request that opened them. */
    interface Watching {
        ClientResponse open(long id, HistoryOp.Watch wire);

        ClientResponse cancel(long id);
    }

    /**
     * Where a write stands among the writes of all clients.
     *
     * @param client stands for the connection on which the write first reached a node
     * @param waitedNs how long ago that was
     */
    record Place(Object client, long waitedNs) {}

    default Place placeOf(Request write) {
        return new Place(this, 0);
    }

    /** Returns whether the client still waits for its responses. */
    boolean isOpen();

    ClientMeter meter();

    Watching watches();

    ClientOutput output();

    /** Returns the account that pays for a request of this size while it is pending. */
    Pool.Account account(Request request, int bytes);

    /** Returns the part of a connection's account that pays for this kind of request. */
    static Pool.Account forKind(Pool.Account account, Request request) {
        boolean waitsForItsTurn = switch (request.getOpCase()) {
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT, RESTORE -> true;
            default -> Permissions.writes(request) && !request.getLease().hasRenew();
        };
        return waitsForItsTurn ? account.forWrites() : account;
    }

    /** Registers a request that {@link #settle} will answer later. */
    void await(ClientRequest<?> pending);

    /** Sends the response to a pending request. Later calls for the same request are ignored. */
    void settle(ClientRequest<?> pending, ClientResponse answer);

    /** Sends the response to a request that was not registered with {@link #await}. */
    void answer(long id, ClientResponse answer);
}
