package io.raftd.server.call;

import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.protocol.wire.HistoryOp;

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

    /** Returns what stands for the client's connection, when its writes take turns with others. */
    default Object client() {
        return this;
    }

    /** Returns whether the client still waits for its responses. */
    boolean isOpen();

    ClientMeter meter();

    Watching watches();

    ClientOutput output();

    /** Returns the account that pays for pending requests. */
    Pool.Account account();

    /** Registers a request that {@link #settle} will answer later. */
    void await(ClientRequest<?> pending);

    /** Sends the response to a pending request. Later calls for the same request are ignored. */
    void settle(ClientRequest<?> pending, ClientResponse answer);

    /** Sends the response to a request that was not registered with {@link #await}. */
    void answer(long id, ClientResponse answer);
}
