package io.raftd.etcd.server;

import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.security.Credentials;

import java.util.function.LongSupplier;

/**
 * Limits the memory of the gRPC and JSON calls on a node. Their requests are charged to the node's
 * pool. When other connections have reached the limit for responses, a connection that uses little
 * memory still gets small ones.
 */
final class CallBudget {
    /** The number of bytes counted for each open call, in addition to its headers and requests. */
    static final int CALL_BYTES = 1 << 10;

    private static final int SMALL_BYTES = 16 << 10;

    /** A stream must stop producing responses while it has this many bytes queued. */
    private static final int STREAM_BYTES = 256 << 10;

    private final LongSupplier limit;
    private final Pool requests;

    private long responses;

    CallBudget(Pools pools) {
        requests = pools.requests();
        limit = pools.answerBytes();
    }

    long used() {
        return requests.used() + responses;
    }

    /**
     * Returns whether memory for responses is low. If so, streams must wait, and clients that do
     * not read their responses are disconnected.
     */
    boolean isShortForResponses() {
        return responses > limit.getAsLong() / 2;
    }

    /**
     * Returns whether memory for requests is low. If so, calls with a stalled, incomplete request
     * are aborted.
     */
    boolean isShortForRequests() {
        return requests.used() > requests.limit() / 2;
    }

    /** Tracks the memory that one connection uses. */
    final class Account {
        final Pool.Account requests;
        final ClientMeter meter;
        private long ownResponses;

        Account(Credentials caller, ClientMeter meter) {
            requests = CallBudget.this.requests.account(caller);
            this.meter = meter;
        }

        /**
         * Adds to the count of response bytes that are waiting to be sent. A negative number
         * subtracts bytes that have been sent or dropped.
         */
        void addUnread(long bytes) {
            ownResponses += bytes;
            responses += bytes;
        }

        /**
         * Returns whether a stream that has {@code queued} bytes should produce a response. While
         * memory is short, a client that has read everything still gets one response at a time.
         */
        boolean hasSpace(long queued, int bytes) {
            if (!isShortForResponses()) {
                return queued < STREAM_BYTES;
            }
            return isSmall(queued, 2L * bytes)
                    || ownResponses == 0 && responses < limit.getAsLong();
        }

        /** Returns whether the connection has read enough of its responses to start more work. */
        boolean mayWork() {
            return ownResponses < limit.getAsLong() / 4;
        }

        /**
         * Returns whether a response may be queued. Any response is accepted while the total is
         * below the limit, so the total can exceed the limit by one response.
         */
        boolean accepts(long queued, int bytes) {
            return responses < limit.getAsLong() || isSmall(queued, bytes);
        }

        private boolean isSmall(long queued, long bytes) {
            return queued + bytes <= CALL_BYTES || ownResponses + bytes <= SMALL_BYTES;
        }
    }
}
