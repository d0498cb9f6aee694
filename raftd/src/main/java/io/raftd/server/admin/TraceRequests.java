package io.raftd.server.admin;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.TraceRead;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.server.call.ClientResponse;

/**
 * Answers the requests of {@code raftctl trace}, which shows how long each step of a write took.
 */
public final class TraceRequests {
    private TraceRequests() {}

    public static ClientResponse read(TraceRead wire, StatusReport report) {
        WriteTrace trace = report.gauges().trace(wire.getIndex());
        if (trace != null) {
            return ClientResponse.of(Response.newBuilder().setTrace(trace));
        }
        String write = wire.getIndex() == 0
                ? "any write"
                : "index " + Long.toUnsignedString(wire.getIndex());
        return ClientResponse.failed(
                ErrorCode.NOT_FOUND,
                report.node().self().node() + " has no step timings for " + write);
    }
}
