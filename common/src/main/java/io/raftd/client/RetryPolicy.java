package io.raftd.client;

import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.RequestOrBuilder;

/** Classifies client requests by where they are sent and whether they are safe to retry. */
enum RetryPolicy {
    /**
     * The request does not change replicated state. It may go to any node and is always safe to
     * retry.
     */
    READ,
    /**
     * The request goes to the leader. It is safe to retry, because the cluster detects duplicates
     * by session id and sequence number.
     */
    WRITE,
    /**
     * The request goes to the leader and is safe to retry, because repeating it changes nothing.
     * After an unanswered attempt, the outcome stays unknown unless a retry succeeds.
     */
    IDEMPOTENT,
    /**
     * The request goes to the leader, and a duplicate would take effect again. The client therefore
     * retries only if all earlier attempts have definitely failed.
     */
    ONCE;

    static RetryPolicy of(RequestOrBuilder request) {
        return switch (request.getOpCase()) {
            case TXN -> Txns.writes(request.getTxn()) ? WRITE : READ;
            case LEASE ->
                request.getLease().hasRead()
                        ? READ
                        : request.getLease().hasRenew() ? IDEMPOTENT : WRITE;
            case HISTORY ->
                request.getHistory().hasCompact()
                        ? WRITE
                        : request.getHistory().hasEnable() ? IDEMPOTENT : READ;
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT, AUTH_CHANGE, RESTORE -> WRITE;
            case CHANGE_MEMBERS, SNAPSHOT_SEND -> IDEMPOTENT;
            case TRANSFER -> ONCE;
            case GET, SCAN, BARRIER, STATUS, LOG_READ, LOG_STATS, LOG_VERIFY -> READ;
            case SNAPSHOT_TAKE, SNAPSHOT_LIST, SNAPSHOT_READ, BACKUP_MADE, DIAGNOSE -> READ;
            case SNAPSHOT_CONFIRM, SNAPSHOT_UPLOAD -> READ;
            case TRACE_READ, ACTIVITY_READ, AUTH_READ, ARCHIVE_READ, RESTART_NOTICE -> READ;
            case EVENTS_READ, MESSAGES_READ, INJECT_FAULTS, MEMBER_MOVED, OP_NOT_SET -> READ;
        };
    }

    /**
     * Returns whether the request may go to members that only a possible copy has named. That holds
     * for what an operator needs to look at the cluster, and to record a move.
     */
    static boolean mayGoAnywhere(RequestOrBuilder request) {
        return switch (request.getOpCase()) {
            case STATUS, BARRIER, DIAGNOSE, EVENTS_READ, MESSAGES_READ, LOG_STATS -> true;
            case SNAPSHOT_LIST, ACTIVITY_READ, MEMBER_MOVED -> true;
            case CHANGE_MEMBERS -> request.getChangeMembers().hasUpdate();
            default -> false;
        };
    }
}
