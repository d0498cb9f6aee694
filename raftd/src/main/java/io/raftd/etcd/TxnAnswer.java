package io.raftd.etcd;

import com.google.protobuf.Message;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcResponse;
import io.raftd.etcd.rpc.RpcResponse.Small;
import io.raftd.etcd.wire.DeleteRangeResponse;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.ResponseOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.read.KeySource;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * etcd's response to a transaction. The outcome says which operations ran. The keys that they
 * return come from views of this node's store, so they may be of any size.
 */
final class TxnAnswer {
    private final TxnRequest request;
    private final TxnResult outcome;

    /** The keys of each operation that returns some, in order. */
    private final List<RangeSelection> selections = new ArrayList<>();

    private int prepared;

    /** Creates the answer to a transaction whose operations return no keys. */
    TxnAnswer(TxnRequest request, TxnResult outcome) {
        this.request = request;
        this.outcome = outcome;
    }

    TxnAnswer(TxnRequest request, TxnResult outcome, EtcdRead read, List<KeySource> sources) {
        this(request, outcome);
        select(request, outcome, read, sources);
    }

    private static RequestOp executed(TxnRequest txn, TxnResult result, int position) {
        return result.hasFailedCompare() ? txn.getFailure(position) : txn.getSuccess(position);
    }

    private static boolean returnsKeys(RequestOp op) {
        return op.hasRequestRange()
                || op.getRequestPut().getPrevKv()
                || op.getRequestDeleteRange().getPrevKv();
    }

    private void select(TxnRequest txn, TxnResult result, EtcdRead read, List<KeySource> sources) {
        for (int i = 0; i < result.getResultsCount(); i++) {
            RequestOp op = executed(txn, result, i);
            if (op.hasRequestTxn()) {
                select(op.getRequestTxn(), result.getResults(i).getTxn(), read, sources);
            } else if (returnsKeys(op)) {
                // For a write, the default request selects all keys of the source.
                selections.add(new RangeSelection(
                        read,
                        op.getRequestRange(),
                        sources.get(selections.size()),
                        sources.size() == 1));
            }
        }
    }

    /** Continues as {@link EtcdRead.Answer#prepare} does. Returns whether a response can be had. */
    boolean prepare(WorkBudget budget) {
        while (prepared < selections.size() && selections.get(prepared).prepare(budget)) {
            prepared++;
        }
        return prepared == selections.size();
    }

    /**
     * Returns the response, once it is prepared.
     *
     * @param single whether to return the response of the only operation, and not a
     *     {@link TxnResponse}
     */
    RpcResponse response(ResponseHeader header, boolean single) {
        return single
                ? operation(
                        request.getSuccess(0), outcome.getResults(0), header, selections.iterator())
                : transaction(request, outcome, header, selections.iterator());
    }

    private static RpcResponse transaction(
            TxnRequest txn,
            TxnResult result,
            ResponseHeader header,
            Iterator<RangeSelection> keys) {
        List<Object> responses = new ArrayList<>(result.getResultsCount());
        for (int i = 0; i < result.getResultsCount(); i++) {
            RequestOp op = executed(txn, result, i);
            TxnResult.OpResult done = result.getResults(i);
            ResponseHeader own = ResponseHeader.newBuilder()
                    .setRevision(op.hasRequestTxn() ? 0 : done.getRevision())
                    .build();
            responses.add(wrap(op, operation(op, done, own, keys)));
        }
        TxnResponse.Builder response =
                TxnResponse.newBuilder().setHeader(header).setSucceeded(!result.hasFailedCompare());
        if (responses.stream().anyMatch(LargeMessage.class::isInstance)) {
            return LargeMessage.of(response.build(), TxnResponse.RESPONSES_FIELD_NUMBER, responses);
        }
        responses.forEach(each -> response.addResponses((ResponseOp) each));
        return new Small(response.build());
    }

    /** Returns an element of the field {@code responses}, as {@link LargeMessage#of} takes it. */
    private static Object wrap(RequestOp op, RpcResponse done) {
        if (!(done instanceof Small small)) {
            // A response has the same field number as its request.
            return LargeMessage.of(
                    ResponseOp.getDefaultInstance(),
                    op.getRequestCase().getNumber(),
                    List.of(done));
        }
        Message response = small.message();
        ResponseOp.Builder wrapped = ResponseOp.newBuilder();
        return (switch (op.getRequestCase()) {
                    case REQUEST_RANGE -> wrapped.setResponseRange((RangeResponse) response);
                    case REQUEST_PUT -> wrapped.setResponsePut((PutResponse) response);
                    case REQUEST_DELETE_RANGE ->
                        wrapped.setResponseDeleteRange((DeleteRangeResponse) response);
                    case REQUEST_TXN, REQUEST_NOT_SET ->
                        wrapped.setResponseTxn((TxnResponse) response);
                })
                .build();
    }

    private static RpcResponse operation(
            RequestOp op,
            TxnResult.OpResult done,
            ResponseHeader header,
            Iterator<RangeSelection> keys) {
        if (op.hasRequestTxn()) {
            return transaction(op.getRequestTxn(), done.getTxn(), header, keys);
        }
        if (op.hasRequestRange()) {
            return keys.next().response(header);
        }
        LongField<KeyValuePair> previous = returnsKeys(op) ? keys.next().pairs() : null;

        if (op.hasRequestPut()) {
            PutResponse.Builder put = PutResponse.newBuilder().setHeader(header);
            return previous == null
                    ? new Small(put.build())
                    : previous.response(
                            put,
                            PutResponse.PREV_KV_FIELD_NUMBER,
                            pairs -> pairs.forEach(put::setPrevKv),
                            () -> null);
        }
        DeleteRangeResponse.Builder delete =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(done.getCount());
        return previous == null
                ? new Small(delete.build())
                : previous.response(
                        delete,
                        DeleteRangeResponse.PREV_KVS_FIELD_NUMBER,
                        delete::addAllPrevKvs,
                        () -> null);
    }
}
