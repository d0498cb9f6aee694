package io.raftd.etcd;

import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.DeleteRangeResponse;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.ResponseOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.protocol.wire.TxnResult;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds etcd's response to a transaction from the result that raftd's store returned. That result
 * has a size limit, so its lists of items may be cut off. This class reads the missing items from
 * the store's history of changes.
 */
final class TxnAnswer {
    private final TxnRequest request;
    private final TxnResult result;

    /** The items of each range, put and delete that ran, in order. */
    private final List<RangePager.Part> parts = new ArrayList<>();

    /** Whether a range that ran after one of the transaction's writes was cut off. */
    private boolean rangeCutOff;

    /**
     * Whether the missing items cannot be recovered. This happens if an operation was cut off and
     * ran between two writes of the transaction. The history does not keep such intermediate
     * states.
     */
    private boolean inexact;

    private boolean written;

    TxnAnswer(TxnRequest request, TxnResult result) {
        this.request = request;
        this.result = result;
    }

    void build(EtcdCall call, Consumer<TxnResponse> then) {
        ResponseHeader header = call.header(result.getRevision());
        collect(request, result);
        if (inexact || result.getResultsOmitted()) {
            call.fail(EtcdErrors.RESULT_LOST);
            return;
        }
        // If the transaction has written, any error must say that the write took effect.
        EtcdCall reading =
                written ? call.catching(error -> call.fail(EtcdErrors.RESULT_LOST)) : call;
        new RangePager(reading, parts, () -> {
                    TxnResponse response = response(request, result, parts.iterator())
                            .setHeader(header)
                            .build();
                    if (inexact) {
                        call.fail(EtcdErrors.RESULT_LOST);
                    } else {
                        then.accept(response);
                    }
                })
                .run();
    }

    private static RequestOp executed(TxnRequest txn, TxnResult outcome, int position) {
        return outcome.hasFailedCompare() ? txn.getFailure(position) : txn.getSuccess(position);
    }

    private void collect(TxnRequest txn, TxnResult outcome) {
        for (int i = 0; i < outcome.getResultsCount(); i++) {
            RequestOp op = executed(txn, outcome, i);
            TxnResult.OpResult page = outcome.getResults(i);
            if (op.hasRequestTxn()) {
                collect(op.getRequestTxn(), page.getTxn());
            } else if (op.hasRequestRange()) {
                boolean complete =
                        add(op.getRequestRange(), page, page.getRevision()).isComplete();
                rangeCutOff |= !complete && written && op.getRequestRange().getRevision() <= 0;
            } else {
                add(replacedBy(op), page, page.getRevision() - 1);
                written |= op.hasRequestPut() || page.getCount() > 0;
                inexact |= rangeCutOff;
            }
        }
    }

    private static RangeRequest replacedBy(RequestOp write) {
        DeleteRangeRequest delete = write.getRequestDeleteRange();
        return RangeRequest.newBuilder()
                .setKey(write.hasRequestPut() ? write.getRequestPut().getKey() : delete.getKey())
                .setRangeEnd(delete.getRangeEnd())
                .build();
    }

    private RangeSelection add(RangeRequest range, TxnResult.OpResult page, long revision) {
        RangeSelection selection = new RangeSelection(range);
        selection.add(page);
        parts.add(new RangePager.Part(selection, revision));
        return selection;
    }

    private TxnResponse.Builder response(
            TxnRequest txn, TxnResult outcome, Iterator<RangePager.Part> remaining) {
        TxnResponse.Builder response = TxnResponse.newBuilder()
                .setHeader(ResponseHeader.getDefaultInstance())
                .setSucceeded(!outcome.hasFailedCompare());
        for (int i = 0; i < outcome.getResultsCount(); i++) {
            RequestOp op = executed(txn, outcome, i);
            TxnResult.OpResult page = outcome.getResults(i);
            response.addResponses(
                    op.hasRequestTxn()
                            ? ResponseOp.newBuilder()
                                    .setResponseTxn(
                                            response(op.getRequestTxn(), page.getTxn(), remaining))
                            : response(op, page.getRevision(), remaining.next().selection()));
        }
        return response;
    }

    private ResponseOp.Builder response(RequestOp op, long revision, RangeSelection selection) {
        ResponseHeader header =
                ResponseHeader.newBuilder().setRevision(revision).build();
        RangeResponse items = selection.response(header);
        if (op.hasRequestRange()) {
            return ResponseOp.newBuilder().setResponseRange(items);
        }
        if (op.hasRequestPut()) {
            PutResponse.Builder put = PutResponse.newBuilder().setHeader(header);
            items.getKvsList().forEach(put::setPrevKv);
            return ResponseOp.newBuilder().setResponsePut(put);
        }
        // Too many items mean that the history returned keys which an earlier operation of this
        // transaction had already deleted.
        inexact |= items.getKvsCount() > items.getCount();
        return ResponseOp.newBuilder()
                .setResponseDeleteRange(DeleteRangeResponse.newBuilder()
                        .setHeader(header)
                        .setDeleted(items.getCount())
                        .addAllPrevKvs(items.getKvsList()));
    }
}
