package io.raftd.metrics;

import io.raftd.protocol.wire.Request;

/** The groups in which client requests are counted. The names are public, as labels of metrics. */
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
