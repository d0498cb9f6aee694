package io.raftd.monitoring;

import io.raftd.metrics.RequestType;
import io.raftd.names.NodeRole;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Status;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/**
 * Exports, under etcd's names, the metrics that etcd's dashboards and alerts read and that have the
 * same meaning in raftd.
 */
final class EtcdMetrics {
    private static final Set<RequestType> PROPOSALS = EnumSet.of(
            RequestType.PUT,
            RequestType.DELETE,
            RequestType.CAS,
            RequestType.INCREMENT,
            RequestType.TXN,
            RequestType.LEASE);
    private static final Set<ErrorCode> NOT_COMMITTED =
            EnumSet.of(ErrorCode.NO_LEADER, ErrorCode.NO_QUORUM, ErrorCode.UNKNOWN_OUTCOME);

    private EtcdMetrics() {}

    static void export(NodeSample sample, Exposition out) {
        Status status = sample.status();
        NodeTotals totals = sample.totals();
        out.gauge(Metric.ETCD_SERVER_HAS_LEADER, status.getLeader().isEmpty() ? 0 : 1);
        out.gauge(Metric.ETCD_SERVER_IS_LEADER, sample.leads() ? 1 : 0);
        out.gauge(Metric.ETCD_SERVER_IS_LEARNER, NodeRole.LEARNER.is(status.getRole()) ? 1 : 0);
        out.counter(Metric.ETCD_SERVER_LEADER_CHANGES_SEEN_TOTAL, totals.leaderChanges());
        out.counter(Metric.ETCD_SERVER_PROPOSALS_COMMITTED_TOTAL, status.getCommitIndex());
        out.counter(Metric.ETCD_SERVER_PROPOSALS_APPLIED_TOTAL, status.getAppliedIndex());
        out.gauge(
                Metric.ETCD_SERVER_PROPOSALS_PENDING,
                sample.leads() ? status.getLastIndex() - status.getAppliedIndex() : 0);
        out.counter(Metric.ETCD_SERVER_PROPOSALS_FAILED_TOTAL, failedProposals(totals));
        out.gauge(Metric.ETCD_SERVER_QUOTA_BACKEND_BYTES, status.getStateLimit());
        out.gauge(Metric.ETCD_MVCC_DB_TOTAL_SIZE_IN_BYTES, status.getStateSize());
        out.gauge(Metric.ETCD_MVCC_DB_TOTAL_SIZE_IN_USE_IN_BYTES, status.getStateSize());
        out.histogram(Metric.ETCD_DISK_WAL_FSYNC_DURATION_SECONDS, totals.fsyncs());
    }

    private static long failedProposals(NodeTotals totals) {
        long failed = 0;
        for (RequestType type : PROPOSALS) {
            for (ErrorCode code : NOT_COMMITTED) {
                failed += Objects.requireNonNull(totals.requests().get(type)).count(code);
            }
        }
        return failed;
    }
}
