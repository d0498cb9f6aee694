package io.raftd.monitoring;

import java.util.Locale;

/**
 * The metrics that a node exports to Prometheus, each with its help text. Never rename a metric
 * that has been released. Add a new metric instead, and keep the old metric.
 */
enum Metric {
    RAFTD_BUILD_INFO("Always 1. The labels hold the release and the node id."),
    RAFTD_CLUSTER_INFO("Always 1. The label gives the id of the node's cluster."),
    RAFTD_HAS_LEADER("1 if this node knows a leader, otherwise 0."),
    RAFTD_IS_LEADER("1 if this node is the leader, otherwise 0."),
    RAFTD_TERM("The current term."),
    RAFTD_LEADER_CHANGES_TOTAL("The number of leader changes that this node has seen."),
    RAFTD_VOTERS("The number of voters. Leader only."),
    RAFTD_CAN_LOSE("How many more voters can fail without losing quorum. Leader only."),
    RAFTD_LAST_INDEX("The index of the last entry in the log."),
    RAFTD_COMMIT_INDEX("The index of the last committed entry."),
    RAFTD_APPLIED_INDEX("The index of the last applied entry."),
    RAFTD_PEER_LAG_ENTRIES("The number of entries that a peer has not acknowledged. Leader only."),
    RAFTD_PEER_CONTACT_SECONDS("The time since a peer last answered. Leader only."),
    RAFTD_FSYNC_SECONDS("The duration of an fsync of the log or the hard state."),
    RAFTD_COMMIT_SECONDS("The time from the proposal of a batch of writes to its commit."),
    RAFTD_REQUESTS_TOTAL("The number of client requests answered."),
    RAFTD_REQUEST_SECONDS("The time from the arrival of a request to its answer."),
    RAFTD_DISK_FREE_BYTES("The free space on the node's disk that is closest to running low."),
    RAFTD_DISK_NEEDED_BYTES("The free space below which the disk counts as nearly full."),
    RAFTD_DISK_ROOM_BYTES("The disk space for this node: free space plus its own files."),
    RAFTD_LOG_BYTES("The size of the log on disk."),
    RAFTD_ARCHIVE_BYTES("The size of the older snapshots and log segments that are retained."),
    RAFTD_ARCHIVE_REACH_SECONDS("How far back in time this node can recover data."),
    RAFTD_ARCHIVE_LACKS_ROOM(
            "1 if the archive lacks the space to cover the --keep-log period, otherwise 0."),
    RAFTD_STATE_BYTES("The memory that the replicated state uses."),
    RAFTD_STATE_LIMIT_BYTES("The memory that the replicated state may use."),
    RAFTD_STATE_DIGEST("A hash of the replicated state at raftd_state_digest_index."),
    RAFTD_STATE_DIGEST_INDEX("The index at which raftd_state_digest was computed."),
    RAFTD_APPLIED_DIGEST("A hash of the replicated state at raftd_applied_index, or 0 if unknown."),
    RAFTD_CHECKPOINT_DIGEST("A hash of the replicated state at raftd_checkpoint_index."),
    RAFTD_CHECKPOINT_INDEX("A recent log index at which the nodes' state hashes can be compared. It"
            + " stays the same for minutes, even under load."),
    RAFTD_KEYS("The number of keys."),
    RAFTD_LEASES("The number of leases."),
    RAFTD_LEASES_EXPIRED_TOTAL("The number of leases that have expired."),
    RAFTD_LOCKS("The number of held locks."),
    RAFTD_LOCK_WAITERS("The number of clients waiting for a lock."),
    RAFTD_WATCHES("The number of open watches on this node."),
    RAFTD_WATCHES_CANCELLED_TOTAL(
            "The number of watches cancelled because the client was too slow."),
    RAFTD_REVISION("The current revision."),
    RAFTD_HISTORY_OLDEST_REVISION("The revision at which the history of changes begins."),
    RAFTD_HISTORY_BYTES("The size of the history of changes."),
    RAFTD_ALARM("1 if this node detects the problem in the code label, otherwise 0. The codes are"
            + " those of raftctl health."),
    RAFTD_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS("When the certificate expires, or 0 without TLS."),
    RAFTD_BACKUP_TIMESTAMP_SECONDS("When the last good backup was made, or 0 if none is known."),
    RAFTD_EVENTS_DROPPED_TOTAL("The number of events that could not be written to the journal."),
    ETCD_SERVER_HAS_LEADER("The same as raftd_has_leader."),
    ETCD_SERVER_IS_LEADER("The same as raftd_is_leader."),
    ETCD_SERVER_IS_LEARNER("1 if this node is a learner, otherwise 0."),
    ETCD_SERVER_LEADER_CHANGES_SEEN_TOTAL("The same as raftd_leader_changes_total."),
    ETCD_SERVER_PROPOSALS_COMMITTED_TOTAL("The same as raftd_commit_index."),
    ETCD_SERVER_PROPOSALS_APPLIED_TOTAL("The same as raftd_applied_index."),
    ETCD_SERVER_PROPOSALS_PENDING("The number of entries that the leader has not applied yet."),
    ETCD_SERVER_PROPOSALS_FAILED_TOTAL(
            "The number of writes and transactions that failed for lack of a quorum."),
    ETCD_SERVER_QUOTA_BACKEND_BYTES("The same as raftd_state_limit_bytes."),
    ETCD_MVCC_DB_TOTAL_SIZE_IN_BYTES("The same as raftd_state_bytes."),
    ETCD_MVCC_DB_TOTAL_SIZE_IN_USE_IN_BYTES("The same as raftd_state_bytes."),
    ETCD_DISK_WAL_FSYNC_DURATION_SECONDS("The same as raftd_fsync_seconds."),
    JVM_GC_PAUSE_SECONDS("The duration of garbage collection pauses."),
    JVM_MEMORY_USED_BYTES("The memory in use, including garbage."),
    PROCESS_RESIDENT_MEMORY_BYTES("The resident memory of the process."),
    PROCESS_OPEN_FDS("The number of open file descriptors.");

    private final String exportedName = name().toLowerCase(Locale.ROOT);
    private final String header;

    Metric(String help) {
        header = "# HELP " + exportedName + " " + help + "\n# TYPE " + exportedName + " ";
    }

    String exportedName() {
        return exportedName;
    }

    /**
     * Returns the metric's HELP line and the start of its TYPE line. The caller appends the type.
     */
    String header() {
        return header;
    }
}
