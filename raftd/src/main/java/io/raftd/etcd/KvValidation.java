package io.raftd.etcd;

import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates the requests of etcd's KV service. The checks run in the same order as in etcd, so an
 * invalid request gets the same error. Each method returns the first error, or null for a valid
 * request.
 */
final class KvValidation {
    private KvValidation() {}

    static @Nullable RpcStatus check(TxnRequest txn, int allowed) {
        int left = allowed
                - Math.max(
                        txn.getCompareCount(),
                        Math.max(txn.getSuccessCount(), txn.getFailureCount()));
        if (left < 0) {
            return EtcdErrors.TOO_MANY_OPERATIONS;
        }
        for (Compare compare : txn.getCompareList()) {
            if (compare.getKey().isEmpty()) {
                return EtcdErrors.EMPTY_KEY;
            }
        }
        RpcStatus error = check(txn.getSuccessList(), left);
        return error == null ? check(txn.getFailureList(), left) : error;
    }

    private static @Nullable RpcStatus check(List<RequestOp> branch, int allowed) {
        for (RequestOp op : branch) {
            RpcStatus error = switch (op.getRequestCase()) {
                case REQUEST_RANGE -> check(op.getRequestRange());
                case REQUEST_PUT -> check(op.getRequestPut());
                case REQUEST_DELETE_RANGE ->
                    op.getRequestDeleteRange().getKey().isEmpty() ? EtcdErrors.EMPTY_KEY : null;
                case REQUEST_TXN -> check(op.getRequestTxn(), allowed);
                case REQUEST_NOT_SET -> EtcdErrors.KEY_NOT_FOUND;
            };
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    static @Nullable RpcStatus check(RangeRequest range) {
        if (range.getKey().isEmpty()) {
            return EtcdErrors.EMPTY_KEY;
        }
        return range.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
                        || range.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED
                ? EtcdErrors.INVALID_SORT
                : null;
    }

    static @Nullable RpcStatus check(PutRequest put) {
        if (put.getKey().isEmpty()) {
            return EtcdErrors.EMPTY_KEY;
        }
        if (put.getIgnoreValue() && !put.getValue().isEmpty()) {
            return EtcdErrors.VALUE_PROVIDED;
        }
        return put.getIgnoreLease() && put.getLease() != 0 ? EtcdErrors.LEASE_PROVIDED : null;
    }
}
