package io.raftd.server.admin;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.LogVerified;
import io.raftd.protocol.wire.LogVerify;
import io.raftd.protocol.wire.Response;
import io.raftd.raft.model.Entry;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;

import java.util.List;

/**
 * Handles the requests with which clients read this node's Raft log, verify the log, or get its
 * statistics.
 */
public final class LogRequests {

    private final StatusReport report;

    public LogRequests(StatusReport report) {
        this.report = report;
    }

    public void read(Arrival arrival, LogRead wire, Inbox inbox) {
        int maxBytes = ClientResponse.pageBytes(wire.getMaxBytes());
        ClientRequest<List<Entry>> pending =
                new ClientRequest<>(arrival, Kind.LOCAL, this::records);
        pending.submit(inbox, new Input.ReadLog(wire.getFrom(), maxBytes, pending));
    }

    private ClientResponse records(List<Entry> entries) {
        return ClientResponse.records(entries, report.node().log().commitIndex());
    }

    public void verify(Arrival arrival, LogVerify wire, Inbox inbox) {
        ClientRequest<Long> pending = new ClientRequest<>(arrival, Kind.LOCAL, this::verified);
        pending.submit(inbox, new Input.VerifyLog(wire.getFrom(), pending));
    }

    private ClientResponse verified(long next) {
        return ClientResponse.of(Response.newBuilder()
                .setLogVerified(LogVerified.newBuilder()
                        .setNext(next)
                        .setDone(next > report.node().log().durableIndex())));
    }

    public ClientResponse stats() {
        NodeStatus.LogPosition log = report.node().log();
        LogStatsResult.Builder stats = LogStatsResult.newBuilder()
                .setFirstIndex(log.firstIndex())
                .setLastIndex(log.lastIndex())
                .setCommitIndex(log.commitIndex())
                .setAppliedIndex(log.appliedIndex());
        report.gauges().describeDisk(stats);
        return ClientResponse.of(Response.newBuilder().setLogStats(stats));
    }
}
