package io.raftd.monitoring;

import io.raftd.metrics.RequestMeter;
import io.raftd.metrics.RequestType;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.wire.ArchiveUsage;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Computes the Prometheus metrics whose names start with {@code raftd_} from a sample of a node's
 * state.
 */
final class NodeMetrics {

    private final NodeSample sample;
    private final Status status;
    private final Exposition out;

    /**
     * Creates the metrics for one sample. {@code diskFreeBytes} replaces the free space in the
     * sample. The sample's value may be out of date, because the node measures the free space only
     * when it writes.
     */
    NodeMetrics(NodeSample sample, long diskFreeBytes, Exposition out) {
        this.sample = sample;
        this.status =
                sample.status().toBuilder().setDiskFreeBytes(diskFreeBytes).build();
        this.out = out;
    }

    void export() {
        out.gauge(
                Metric.RAFTD_BUILD_INFO, 1, "id", status.getNode(), "version", status.getVersion());
        if (!status.getCluster().isEmpty()) {
            String cluster = Uuids.uuid(status.getCluster()).toString();
            out.gauge(Metric.RAFTD_CLUSTER_INFO, 1, "cluster_id", cluster);
        }
        consensus();
        if (sample.leads()) {
            replication();
        }
        sample.totals().requests().forEach(this::requests);
        storage();
        coordination(status.getCoordination());
        alarms();
    }

    private void consensus() {
        out.gauge(Metric.RAFTD_HAS_LEADER, status.getLeader().isEmpty() ? 0 : 1);
        out.gauge(Metric.RAFTD_IS_LEADER, sample.leads() ? 1 : 0);
        out.gauge(Metric.RAFTD_TERM, status.getTerm());
        out.counter(Metric.RAFTD_LEADER_CHANGES_TOTAL, sample.totals().leaderChanges());
        out.gauge(Metric.RAFTD_LAST_INDEX, status.getLastIndex());
        out.gauge(Metric.RAFTD_COMMIT_INDEX, status.getCommitIndex());
        out.gauge(Metric.RAFTD_APPLIED_INDEX, status.getAppliedIndex());
        out.histogram(Metric.RAFTD_COMMIT_SECONDS, sample.totals().commits());
    }

    private void replication() {
        out.gauge(Metric.RAFTD_VOTERS, status.getVotersCount());
        out.gauge(Metric.RAFTD_CAN_LOSE, sample.condition().canLose());
        // While a member's disk is being replaced, two peers have the same node id. Report the peer
        // that answered most recently.
        Map<String, PeerStatus> peers = new HashMap<>();
        for (PeerStatus peer : status.getPeersList()) {
            peers.merge(peer.getNode(), peer, (a, b) -> silence(a) <= silence(b) ? a : b);
        }
        peers.forEach((id, peer) -> {
            // Until the leader has found where their logs match, the lag is unknown.
            if (peer.getMatchIndex() > 0) {
                out.gauge(Metric.RAFTD_PEER_LAG_ENTRIES, lag(peer), "peer", id);
            }
            out.gauge(Metric.RAFTD_PEER_CONTACT_SECONDS, silence(peer), "peer", id);
        });
    }

    private long lag(PeerStatus peer) {
        return Math.max(0, status.getLastIndex() - peer.getMatchIndex());
    }

    private static double silence(PeerStatus peer) {
        return peer.hasLastContactMs() ? peer.getLastContactMs() / 1e3 : Double.POSITIVE_INFINITY;
    }

    private void requests(RequestType type, RequestMeter meter) {
        String name = label(type);
        out.counter(
                Metric.RAFTD_REQUESTS_TOTAL, meter.count(ErrorCode.OK), "code", "OK", "type", name);
        if (meter.durations().isEmpty()) {
            return;
        }
        for (ErrorCode code : ErrorCode.values()) {
            long count = meter.count(code);
            if (count > 0 && code != ErrorCode.OK) {
                out.counter(Metric.RAFTD_REQUESTS_TOTAL, count, "code", code.name(), "type", name);
            }
        }
        out.histogram(Metric.RAFTD_REQUEST_SECONDS, meter.durations(), "type", name);
    }

    private void storage() {
        out.histogram(Metric.RAFTD_FSYNC_SECONDS, sample.totals().fsyncs());
        out.gauge(Metric.RAFTD_DISK_FREE_BYTES, status.getDiskFreeBytes());
        out.gauge(Metric.RAFTD_DISK_NEEDED_BYTES, DiskHeadroom.of(status).neededBytes());
        // A node without a cluster has measured nothing, and 0 would look like a disk that fills.
        out.gauge(
                Metric.RAFTD_DISK_ROOM_BYTES,
                status.hasDiskUsage()
                        ? status.getDiskUsage().getRoomBytes()
                        : status.getDiskFreeBytes());
        out.gauge(Metric.RAFTD_LOG_BYTES, status.getLogBytes());
        ArchiveUsage archive = status.getArchive();
        out.gauge(Metric.RAFTD_ARCHIVE_BYTES, archive.getBytes());
        out.gauge(Metric.RAFTD_ARCHIVE_REACH_SECONDS, archive.getReachMs() / 1000);
        out.gauge(Metric.RAFTD_ARCHIVE_LACKS_ROOM, archive.getLacksRoom() ? 1 : 0);
        out.gauge(Metric.RAFTD_STATE_BYTES, status.getStateSize());
        out.gauge(Metric.RAFTD_STATE_LIMIT_BYTES, status.getStateLimit());
        // A sample is a double, which holds 53 bits exactly.
        long exact = (1L << 53) - 1;
        out.gauge(Metric.RAFTD_STATE_DIGEST, status.getStateDigest() & exact);
        out.gauge(Metric.RAFTD_STATE_DIGEST_INDEX, status.getDigestIndex());
        out.gauge(Metric.RAFTD_APPLIED_DIGEST, status.getAppliedDigest() & exact);
        out.gauge(Metric.RAFTD_CHECKPOINT_DIGEST, sample.checkpoint().digest() & exact);
        out.gauge(Metric.RAFTD_CHECKPOINT_INDEX, sample.checkpoint().index());
        out.counter(Metric.RAFTD_EVENTS_DROPPED_TOTAL, sample.totals().droppedEvents());
    }

    private void coordination(CoordinationStatus state) {
        out.gauge(Metric.RAFTD_KEYS, state.getKeys());
        out.gauge(Metric.RAFTD_LEASES, state.getLeases());
        out.counter(Metric.RAFTD_LEASES_EXPIRED_TOTAL, state.getExpiredLeases());
        out.gauge(Metric.RAFTD_LOCKS, state.getLocks());
        out.gauge(Metric.RAFTD_LOCK_WAITERS, state.getLockWaiters());
        out.gauge(Metric.RAFTD_WATCHES, state.getWatches());
        out.counter(Metric.RAFTD_WATCHES_CANCELLED_TOTAL, state.getCancelledWatches());
        out.gauge(Metric.RAFTD_REVISION, state.getRevision());
        out.gauge(Metric.RAFTD_HISTORY_OLDEST_REVISION, state.getOldestRevision());
        out.gauge(Metric.RAFTD_HISTORY_BYTES, state.getHistoryBytes());
    }

    private void alarms() {
        AlarmGauges.of(status, sample.condition())
                .forEach((code, raised) -> out.gauge(
                        Metric.RAFTD_ALARM, raised ? 1 : 0, "code", code.toLowerCase(Locale.ROOT)));
        out.gauge(
                Metric.RAFTD_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS,
                status.getTls().getValidUntilMs() / 1000);
        out.gauge(Metric.RAFTD_BACKUP_TIMESTAMP_SECONDS, status.getBackupTimeMs() / 1000);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
