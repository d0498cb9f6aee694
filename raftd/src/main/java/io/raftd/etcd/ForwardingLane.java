package io.raftd.etcd;

import io.raftd.protocol.wire.Request;

/**
 * Sorts the requests that a follower forwards to the leader. Each lane has a
 * {@link LeaderConnection} of its own, so a request waits neither in a socket nor in a window
 * behind much larger ones, and a renewal waits behind no write.
 */
enum ForwardingLane {
    RENEWALS,
    SMALL,
    MEDIUM,
    LARGE;

    private static final int SMALL_BYTES = 2 << 10;
    private static final int MEDIUM_BYTES = 64 << 10;

    static ForwardingLane of(Request request) {
        if (request.getLease().hasRenew()) {
            return RENEWALS;
        }
        int bytes = request.getSerializedSize();
        return bytes <= SMALL_BYTES ? SMALL : bytes <= MEDIUM_BYTES ? MEDIUM : LARGE;
    }
}
