package io.raftd.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.CompactionRequest;
import io.raftd.etcd.wire.CompactionResponse;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves etcd's KV service. Every call except a compaction is translated to a transaction in
 * raftd's own protocol.
 */
final class KvService {
    /**
     * The key that health checks read. Reading any other key makes the cluster enable its history
     * of changes, which prevents a downgrade. A health check must not have that effect.
     */
    private static final ByteString HEALTH = ByteString.copyFromUtf8("health");

    private KvService() {}

    static void range(EtcdCall call, RangeRequest request) {
        read(call, request, call::reply);
    }

    static void read(EtcdCall call, RangeRequest request, Consumer<RangeResponse> then) {
        if (!admit(call, KvValidation.check(request))) {
            return;
        }
        RangeSelection selection = new RangeSelection(request);
        Request first = KvTranslation.single(
                selection.firstPage(),
                request.getSerializable() && call.backend().allowsStaleRead());
        Consumer<Response> finish = response -> {
            long revision = response.getTxn().getRevision();
            selection.add(response.getTxn().getResults(0));
            new RangePager(
                            call,
                            List.of(new RangePager.Part(selection, revision)),
                            () -> then.accept(selection.response(call.header(revision))))
                    .run();
        };
        if (request.getKey().equals(HEALTH) && request.getRangeEnd().isEmpty()) {
            call.inspect(first, (response, body) -> finish.accept(response));
        } else {
            call.ask(first, finish);
        }
    }

    static void put(EtcdCall call, PutRequest request) {
        if (!admit(call, KvValidation.check(request)) || !admitWrite(call, request)) {
            return;
        }
        EtcdCall putting = request.getIgnoreValue() && request.getLease() != 0
                ? blamingLeaseFirst(call, request.getLease())
                : call;
        putting.ask(KvTranslation.single(KvTranslation.put(request), false), response -> {
            TxnResult result = response.getTxn();
            PutResponse.Builder put =
                    PutResponse.newBuilder().setHeader(call.header(result.getRevision()));
            if (result.getResultsOmitted()) {
                call.fail(EtcdErrors.RESULT_LOST);
                return;
            }
            for (KeyValue previous : result.getResults(0).getItemsList()) {
                put.setPrevKv(KvTranslation.pair(previous));
            }
            call.reply(put.build());
        });
    }

    /**
     * Returns a copy of the call that reports a missing lease in preference to a missing key. If
     * both are missing, etcd reports the missing lease for a single put. For a transaction, etcd
     * reports the missing key, and so does raftd's store.
     */
    private static EtcdCall blamingLeaseFirst(EtcdCall call, long lease) {
        return call.catching(error -> {
            if (error.equals(EtcdErrors.KEY_NOT_FOUND)) {
                LeaseService.read(
                        call,
                        LeaseOp.Read.newBuilder().setId(lease),
                        found -> call.fail(
                                found.getLeasesCount() == 0 ? EtcdErrors.LEASE_NOT_FOUND : error));
            } else {
                call.fail(error);
            }
        });
    }

    static void deleteRange(EtcdCall call, DeleteRangeRequest request) {
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(request))
                .build();
        execute(
                call,
                txn,
                done -> call.reply(done.getResponses(0).getResponseDeleteRange().toBuilder()
                        .setHeader(done.getHeader())
                        .build()));
    }

    static void txn(EtcdCall call, TxnRequest request) {
        execute(call, request, call::reply);
    }

    static void execute(EtcdCall call, TxnRequest request, Consumer<TxnResponse> then) {
        if (!admit(call, KvValidation.check(request))) {
            return;
        }
        boolean stale = isSerializable(request.getSuccessList())
                && isSerializable(request.getFailureList())
                && request.getSuccessCount() + request.getFailureCount() > 0
                && call.backend().allowsStaleRead();
        Txn txn = KvTranslation.txn(request).setStale(stale).build();
        if (!Txns.writes(txn) || admitWrite(call, request)) {
            call.ask(
                    Request.newBuilder().setTxn(txn).build(),
                    response -> new TxnAnswer(request, response.getTxn()).build(call, then));
        }
    }

    private static boolean isSerializable(List<RequestOp> branch) {
        return branch.stream().allMatch(op -> op.getRequestRange().getSerializable());
    }

    static void compact(EtcdCall call, CompactionRequest request) {
        HistoryOp.Builder op = HistoryOp.newBuilder()
                .setCompact(HistoryOp.Compact.newBuilder()
                        .setRevision(Math.max(0, request.getRevision())));
        // A compaction does not increase the revision, so the revision cannot show whether this
        // node has applied it. A barrier request waits until this node has caught up.
        call.ask(
                Request.newBuilder().setHistory(op).build(),
                compacted -> call.ask(
                        EtcdCall.BARRIER,
                        applied -> call.reply(CompactionResponse.newBuilder()
                                .setHeader(call.backend().header())
                                .build())));
    }

    private static boolean admitWrite(EtcdCall call, Message request) {
        return admit(
                call,
                request.getSerializedSize() > call.backend().maxWriteBytes()
                        ? EtcdErrors.REQUEST_TOO_LARGE
                        : null);
    }

    /** Returns true if there is no error, and fails the call otherwise. */
    private static boolean admit(EtcdCall call, @Nullable RpcStatus error) {
        if (error != null) {
            call.fail(error);
        }
        return error == null;
    }
}
