package io.raftd.etcd;

import com.google.protobuf.ByteString;

import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;

/**
 * Builds the key-value requests that implement etcd's locks and elections. Each contender for a
 * lock or an election creates a key {@code NAME/LEASE}. These keys form a queue, and the contender
 * with the oldest key wins.
 */
final class QueueKeys {
    private QueueKeys() {}

    static ByteString key(ByteString name, long lease) {
        return name.concat(ByteString.copyFromUtf8("/" + Long.toString(lease, 16)));
    }

    static KeyRange all(ByteString name) {
        return KeyRange.prefix(name.concat(ByteString.copyFromUtf8("/")).toByteArray());
    }

    static RangeRequest oldest(ByteString name) {
        KeySpan keys = Txns.span(all(name));
        return RangeRequest.newBuilder()
                .setKey(keys.getKey())
                .setRangeEnd(keys.getEnd())
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1)
                .build();
    }

    /** Returns an operation that reads the key directly ahead of a contender in the queue. */
    static RequestOp predecessor(LeaderKey own) {
        return RequestOp.newBuilder()
                .setRequestRange(oldest(own.getName()).toBuilder()
                        .setSortOrder(RangeRequest.SortOrder.DESCEND)
                        .setMaxCreateRevision(own.getRev() - 1)
                        .setKeysOnly(true))
                .build();
    }

    /**
     * Returns a transaction that runs {@code op} only if the contender's key has the expected
     * create revision.
     */
    static TxnRequest ifUnchanged(LeaderKey own, RequestOp op) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(own.getKey())
                        .setTarget(Compare.CompareTarget.CREATE)
                        .setCreateRevision(own.getRev()))
                .addSuccess(op)
                .build();
    }

    /** Returns a transaction that runs {@code put} if the key is absent, and else reads the key. */
    static TxnRequest createOrRead(LeaderKey absent, RequestOp put) {
        return ifUnchanged(absent, put).toBuilder()
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(absent.getKey())))
                .build();
    }

    static TxnRequest ifLastWrittenAt(LeaderKey own, long revision, RequestOp op) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(own.getKey())
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(op)
                .build();
    }

    /** Returns an operation that runs {@code op} only if the queue has an older key. */
    static RequestOp unlessFirst(LeaderKey own, RequestOp op) {
        KeySpan keys = Txns.span(all(own.getName()));
        return RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(keys.getKey())
                                .setRangeEnd(keys.getEnd())
                                .setTarget(Compare.CompareTarget.CREATE)
                                .setResult(Compare.CompareResult.GREATER)
                                .setCreateRevision(own.getRev() - 1))
                        .addFailure(op))
                .build();
    }

    static RequestOp put(LeaderKey own, ByteString value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(own.getKey())
                        .setValue(value)
                        .setLease(own.getLease()))
                .build();
    }

    static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }
}
