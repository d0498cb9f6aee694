package io.raftd.server;

import io.raftd.node.NodeStatus;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.TraceRead;
import io.raftd.protocol.wire.WriteTrace;

/**
 * Answers the requests of {@code raftctl trace}, which shows how long each step of a write took.
 */
final class TraceRequests {
    private TraceRequests() {}

    /**
     * Adds a write's position in the log to its response. {@code now} must be the node's status
     * immediately after the write was applied.
     */
    static ClientResponse locate(ClientResponse written, NodeStatus now) {
        written.header()
                .getTracedBuilder()
                .setLeader(now.self().node())
                .setTerm(now.term())
                .setIndex(now.log().appliedIndex());
        return written;
    }

    static ClientResponse read(TraceRead wire, StatusReport report) {
        WriteTrace trace = report.gauges().trace(wire.getIndex());
        if (trace != null) {
            return ClientResponse.of(Response.newBuilder().setTrace(trace));
        }
        String write = wire.getIndex() == 0
                ? "any write"
                : "index " + Long.toUnsignedString(wire.getIndex());
        return ClientResponse.failed(
                ErrorCode.NOT_FOUND,
                report.node().self().node() + " has no step times for " + write);
    }
}
