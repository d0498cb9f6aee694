package io.raftd.etcd.http;

/**
 * Limits the memory of all calls on a node. Requests and responses each have the same limit. A
 * connection that uses little memory can still make small calls when others have reached the limit.
 */
final class CallBudget {
    /** The charge for an open call, apart from its headers and requests. */
    static final int CALL_BYTES = 1 << 10;

    private static final int SMALL_BYTES = 16 << 10;

    /** A stream has no room while this many of its bytes are queued. */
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

    /** Returns whether streams must wait, and clients that do not read must give way. */
    boolean isShortForResponses() {
        return responses > limit / 2;
    }

    /** Returns whether clients that do not finish their requests must give way. */
    boolean isShortForRequests() {
        return requests > limit / 2;
    }

    /** The memory of one connection. */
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

        /** Counts unread response bytes. The number is negative when they leave the node. */
        void addUnread(long bytes) {
            ownResponses += bytes;
            responses += bytes;
        }

        /** Returns whether a stream that has {@code queued} bytes should produce a response. */
        boolean hasRoom(long queued, int bytes) {
            return isShortForResponses() ? isSmall(queued, 2L * bytes) : queued < STREAM_BYTES;
        }

        /** Returns whether a response may be queued. One response can exceed the limit. */
        boolean accepts(long queued, int bytes) {
            return responses < limit || isSmall(queued, bytes);
        }

        private boolean isSmall(long queued, long bytes) {
            return queued + bytes <= CALL_BYTES || ownResponses + bytes <= SMALL_BYTES;
        }
    }
}
