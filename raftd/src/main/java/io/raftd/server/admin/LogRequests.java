package io.raftd.server.admin;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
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
    private static final int VERIFY_BYTES = 4 << 20;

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
        ClientRequest<List<Entry>> pending =
                new ClientRequest<>(arrival, Kind.LOCAL, this::verified);
        long from = Math.max(wire.getFrom(), report.node().log().firstIndex());
        pending.submit(inbox, new Input.ReadLog(from, VERIFY_BYTES, pending));
    }

    private ClientResponse verified(List<Entry> entries) {
        Entry previous = null;
        for (Entry e : entries) {
            String defect = Entry.defect(e.buffer(), e.offset(), e.length());
            if (defect == null && previous != null && e.previousCrc() != previous.crc()) {
                defect = "its checksum chain does not match the previous entry";
            }
            if (defect != null) {
                return ClientResponse.failed(
                        ErrorCode.CORRUPT,
                        report.node().self().node() + ", entry " + e.index() + ": " + defect);
            }
            previous = e;
        }
        long next = entries.get(entries.size() - 1).index() + 1;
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
                .setAppliedIndex(log.appliedIndex())
                .setLogBytes(report.gauges().logBytes());
        DiskReport.of(report.gauges()).ifPresent(stats::setDiskUsage);
        for (Gauges.LogFile file : report.gauges().logFiles()) {
            stats.addSegmentsBuilder()
                    .setFile(file.name())
                    .setFirstIndex(file.firstIndex())
                    .setLastIndex(file.lastIndex())
                    .setBytes(file.bytes())
                    .setSealed(file.sealed());
        }
        return ClientResponse.of(Response.newBuilder().setLogStats(stats));
    }
}
