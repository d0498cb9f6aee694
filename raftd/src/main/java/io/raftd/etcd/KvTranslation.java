package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.kv.command.Item;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.util.List;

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

    /** Returns whether any operation of a transaction returns keys. */
    static boolean asksForKeys(Txn txn) {
        return asksForKeys(txn.getThenList()) || asksForKeys(txn.getOtherwiseList());
    }

    private static boolean asksForKeys(List<Txn.Op> branch) {
        for (Txn.Op op : branch) {
            if (op.hasRange()
                    || op.getPut().getPrevious()
                    || op.getDelete().getPrevious()
                    || op.hasTxn() && asksForKeys(op.getTxn())) {
                return true;
            }
        }
        return false;
    }

    /** Returns a transaction with the same effect and the same errors, which returns no keys. */
    static Txn withoutKeys(Txn txn) {
        Txn.Builder brief = txn.toBuilder().clearThen().clearOtherwise();
        txn.getThenList().forEach(op -> brief.addThen(withoutKeys(op)));
        txn.getOtherwiseList().forEach(op -> brief.addOtherwise(withoutKeys(op)));
        return brief.build();
    }

    private static Txn.Op.Builder withoutKeys(Txn.Op op) {
        Txn.Op.Builder brief = Txn.Op.newBuilder();
        return switch (op.getKindCase()) {
            case RANGE ->
                brief.setRange(op.getRange().toBuilder().setDetail(Txn.Range.Detail.NONE));
            case PUT -> brief.setPut(op.getPut().toBuilder().clearPrevious());
            case DELETE -> brief.setDelete(op.getDelete().toBuilder().clearPrevious());
            case TXN, KIND_NOT_SET -> brief.setTxn(withoutKeys(op.getTxn()));
        };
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
            case REQUEST_RANGE -> range(op.getRequestRange());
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

    /** Returns the request for a transaction of one operation. */
    static Request single(Txn.Op.Builder op) {
        return Request.newBuilder().setTxn(Txn.newBuilder().addThen(op)).build();
    }

    /** Translates which keys a request reads. Its limit, filters and order are left out. */
    static Txn.Op.Builder range(RangeRequest request) {
        return Txn.Op.newBuilder()
                .setRange(Txn.Range.newBuilder()
                        .setKeys(span(request.getKey(), request.getRangeEnd()))
                        .setRevision(Math.max(0, request.getRevision())));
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
