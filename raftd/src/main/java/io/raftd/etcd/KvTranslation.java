package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.kv.command.Item;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;

/**
 * Translates etcd's key-value requests to transactions in raftd's own protocol. It also translates
 * raftd's items to etcd's key-value pairs. The requests must already have been validated.
 */
final class KvTranslation {
    private KvTranslation() {}

    static Txn.Builder txn(TxnRequest request) {
        Txn.Builder txn = Txn.newBuilder();
        request.getCompareList().forEach(compare -> txn.addCompares(compare(compare)));
        request.getSuccessList().forEach(op -> txn.addThen(op(op)));
        request.getFailureList().forEach(op -> txn.addOtherwise(op(op)));
        return txn;
    }

    /** Returns the request for a transaction of one operation. */
    static Request single(Txn.Op.Builder op, boolean stale) {
        return Request.newBuilder()
                .setTxn(Txn.newBuilder().addThen(op).setStale(stale))
                .build();
    }

    private static Txn.Compare.Builder compare(Compare compare) {
        long number = switch (compare.getTarget()) {
            case VERSION -> compare.getVersion();
            case CREATE -> compare.getCreateRevision();
            case MOD -> compare.getModRevision();
            case LEASE -> compare.getLease();
            case VALUE, UNRECOGNIZED -> 0;
        };
        // Both protocols use the same enum numbers for the targets and the relations.
        return Txn.Compare.newBuilder()
                .setKeys(span(compare.getKey(), compare.getRangeEnd()))
                .setTargetValue(compare.getTargetValue())
                .setRelationValue(compare.getResultValue())
                .setNumber(number)
                .setValue(compare.getValue());
    }

    private static Txn.Op.Builder op(RequestOp op) {
        DeleteRangeRequest delete = op.getRequestDeleteRange();
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE -> new RangeSelection(op.getRequestRange()).firstPage();
            case REQUEST_PUT -> put(op.getRequestPut());
            case REQUEST_DELETE_RANGE ->
                Txn.Op.newBuilder()
                        .setDelete(Txn.Delete.newBuilder()
                                .setKeys(span(delete.getKey(), delete.getRangeEnd()))
                                .setPrevious(delete.getPrevKv()));
            case REQUEST_TXN -> Txn.Op.newBuilder().setTxn(txn(op.getRequestTxn()));
            case REQUEST_NOT_SET -> throw new IllegalArgumentException("the operation is empty");
        };
    }

    static Txn.Op.Builder put(PutRequest request) {
        Txn.Put.Builder put = Txn.Put.newBuilder()
                .setKey(request.getKey())
                .setValue(request.getValue())
                .setKeepValue(request.getIgnoreValue())
                .setPrevious(request.getPrevKv());
        return Txn.Op.newBuilder()
                .setPut(
                        request.getIgnoreLease()
                                ? put.setKeepLease(true)
                                : put.setLease(request.getLease()));
    }

    static KeySpan span(ByteString key, ByteString end) {
        return KeySpan.newBuilder().setKey(key).setEnd(end).build();
    }

    static KeyValuePair.Builder pair(KeyValue item) {
        return KeyValuePair.newBuilder()
                .setKey(item.getKey())
                .setValue(item.getValue())
                .setCreateRevision(item.getCreateRevision())
                .setModRevision(item.getModRevision())
                .setVersion(item.getVersion())
                .setLease(item.getLease());
    }

    static KeyValuePair.Builder pair(Item item) {
        return KeyValuePair.newBuilder()
                .setKey(unsafeWrap(item.key()))
                .setValue(unsafeWrap(item.value()))
                .setCreateRevision(item.createRevision())
                .setModRevision(item.modRevision())
                .setVersion(item.version())
                .setLease(item.lease());
    }
}
