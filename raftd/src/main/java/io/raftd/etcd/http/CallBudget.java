package io.raftd.etcd.http;

/**
 * Limits the memory that the gRPC and JSON calls on a node may use together. Requests and responses
 * are counted separately, and the same limit applies to each total. When other connections have
 * reached the limit, a connection that uses little memory can still make small calls.
 */
final class CallBudget {
    /** The number of bytes counted for each open call, in addition to its headers and requests. */
    static final int CALL_BYTES = 1 << 10;

    private static final int SMALL_BYTES = 16 << 10;

    /** A stream must stop producing responses while it has this many bytes queued. */
    private static final int STREAM_BYTES = 256 << 10;

    private final long limit;
    private long requests;
    private long responses;

    CallBudget(long limit) {
        this.limit = limit;
    }

    long used() {
        return requests + responses;
    }

    int maxResponseBytes() {
        return Math.toIntExact(2 * limit);
    }

    /**
     * Returns whether memory for responses is low. If so, streams must wait, and clients that do
     * not read their responses are disconnected.
     */
    boolean isShortForResponses() {
        return responses > limit / 2;
    }

    /**
     * Returns whether memory for requests is low. If so, calls with a stalled, incomplete request
     * are aborted.
     */
    boolean isShortForRequests() {
        return requests > limit / 2;
    }

    /** Tracks the memory that one connection uses. */
    final class Account {
        private long ownRequests;
        private long ownResponses;

        /**
         * Reserves memory for requests if the limits allow it. A negative number releases memory.
         */
        boolean reserve(long bytes) {
            long allowed = ownRequests + bytes <= SMALL_BYTES ? limit + limit / 4 : limit;
            if (bytes > 0 && requests + bytes > allowed) {
                return false;
            }
            ownRequests += bytes;
            requests += bytes;
            return true;
        }

        /**
         * Adds to the count of response bytes that are waiting to be sent. A negative number
         * subtracts bytes that have been sent or dropped.
         */
        void addUnread(long bytes) {
            ownResponses += bytes;
            responses += bytes;
        }

        /** Returns whether a stream that has {@code queued} bytes should produce a response. */
        boolean hasRoom(long queued, int bytes) {
            return isShortForResponses() ? isSmall(queued, 2L * bytes) : queued < STREAM_BYTES;
        }

        /**
         * Returns whether a response may be queued. Any response is accepted while the total is
         * below the limit, so the total can exceed the limit by one response.
         */
        boolean accepts(long queued, int bytes) {
            return responses < limit || isSmall(queued, bytes);
        }

        private boolean isSmall(long queued, long bytes) {
            return queued + bytes <= CALL_BYTES || ownResponses + bytes <= SMALL_BYTES;
        }
    }
}
