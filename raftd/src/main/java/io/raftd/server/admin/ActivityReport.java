package io.raftd.server.admin;

import io.raftd.capacity.clients.ClientTable;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.ActivityRead;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.protocol.wire.Response;
import io.raftd.server.call.ClientResponse;

import java.util.Objects;

/** Tells who uses the node, how busy its process is, and what the last hour was like. */
public final class ActivityReport {
    private final StatusReport status;
    private final SeriesRing ring = new SeriesRing();

    public ActivityReport(StatusReport status) {
        this.status = status;
    }

    /** Adds a point to the series if one is due. Call this at least once a second. */
    public void sample() {
        Gauges gauges = status.gauges();
        if (ring.isDue(gauges.uptimeMs())) {
            CoordinationStatus store = status.store();
            ring.add(new SeriesRing.Point(
                    gauges.uptimeMs(),
                    status.clients().totals().requests(),
                    status.node().log().commitIndex(),
                    store.getRevision(),
                    Objects.requireNonNullElse(gauges.writeP99Us(), 0L),
                    Objects.requireNonNullElse(gauges.fsyncP99Us(), 0L),
                    store.getLocks(),
                    store.getLockWaiters()));
        }
    }

    public ClientResponse answer(ActivityRead request) {
        long uptimeMs = status.gauges().uptimeMs();
        ClientTable.Totals totals = status.clients().totals();
        Activity.Builder activity = Activity.newBuilder()
                .setUptimeMs(uptimeMs)
                .addAllClients(status.clients().report())
                .setReceivedBytes(totals.receivedBytes())
                .setSentBytes(totals.sentBytes());
        Activity.Process process = status.housekeeping().process().next();
        if (process != null) {
            activity.setProcess(process);
        }
        if (request.getSeries()) {
            activity.setSeries(ring.series());
        }
        return ClientResponse.of(Response.newBuilder().setActivity(activity));
    }
}
