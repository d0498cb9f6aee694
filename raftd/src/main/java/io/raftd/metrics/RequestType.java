package io.raftd.metrics;

import io.raftd.protocol.wire.Request;

/**
 * The categories by which the metrics count client requests. The names appear as metric labels, so
 * they are part of the public interface.
 */
public enum RequestType {
    GET,
    SCAN,
    PUT,
    DELETE,
    CAS,
    INCREMENT,
    TXN,
    LEASE,
    HISTORY,
    /** Requests that inspect or administer the cluster. */
    OTHER;

    public static RequestType of(Request request) {
        return switch (request.getOpCase()) {
            case GET -> GET;
            case SCAN -> SCAN;
            case PUT -> PUT;
            case DELETE -> DELETE;
            case COMPARE_AND_SET -> CAS;
            case INCREMENT -> INCREMENT;
            case TXN -> TXN;
            case LEASE -> LEASE;
            case HISTORY -> HISTORY;
            default -> OTHER;
        };
    }
}
