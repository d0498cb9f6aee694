package io.raftd.etcd;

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
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Declined;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.read.KeySource;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves etcd's KV service. Writes become transactions of raftd's own protocol, and reads are
 * answered from views of this node's store.
 */
final class KvService {

    private KvService() {}

    static void range(EtcdCall call, RangeRequest request) {
        range(call, request, null);
    }

    /** Reads for the node's own use. The request must have a small limit. */
    static void read(EtcdCall call, RangeRequest request, Consumer<RangeResponse> then) {
        range(call, request, response -> then.accept((RangeResponse) response));
    }

    private static void range(
            EtcdCall call, RangeRequest request, @Nullable Consumer<Message> consumer) {
        if (admit(call, KvValidation.check(request))) {
            call.whenCurrent(
                    KvTranslation.single(KvTranslation.range(request)),
                    request.getSerializable() && call.backend().allowsStaleRead(),
                    () -> EtcdRead.whenDue(call, consumer, read -> select(read, request)));
        }
    }

    private static EtcdRead.Answer select(EtcdRead read, RangeRequest request) {
        long newest = read.reader.revision();
        long revision = request.getRevision() > 0 ? request.getRevision() : newest;
        Declined declined = revision == newest ? null : read.reader.check(revision);
        if (declined != null) {
            return _ -> read.fail(EtcdErrors.of(declined));
        }
        KeyRange keys = new KeyRange(
                request.getKey().toByteArray(), request.getRangeEnd().toByteArray());
        RangeSelection selection =
                new RangeSelection(read, request, KeySource.at(read.reader, revision, keys), true);
        ResponseHeader header = read.call.header(newest);
        return budget -> {
            if (selection.prepare(budget)) {
                read.send(selection.response(header));
            }
        };
    }

    private static TxnRequest only(RequestOp.Builder op) {
        return TxnRequest.newBuilder().addSuccess(op).build();
    }

    static void put(EtcdCall call, PutRequest request) {
        if (!admit(call, KvValidation.check(request)) || !admitWrite(call, request)) {
            return;
        }
        EtcdCall putting = request.getIgnoreValue() && request.getLease() != 0
                ? blamingLeaseFirst(call, request.getLease())
                : call;
        if (request.getPrevKv()) {
            new TxnCall(putting, only(RequestOp.newBuilder().setRequestPut(request)), true, null)
                    .write();
        } else {
            putting.ask(
                    KvTranslation.single(KvTranslation.put(request)),
                    response -> call.reply(PutResponse.newBuilder()
                            .setHeader(call.header(response.getTxn().getRevision()))
                            .build()));
        }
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
        run(call, only(RequestOp.newBuilder().setRequestDeleteRange(request)), true, null);
    }

    static void txn(EtcdCall call, TxnRequest request) {
        run(call, request, false, null);
    }

    /** Runs a transaction for the node's own use. Its reads must have small limits. */
    static void execute(EtcdCall call, TxnRequest request, Consumer<TxnResponse> then) {
        run(call, request, false, response -> then.accept((TxnResponse) response));
    }

    private static void run(
            EtcdCall call,
            TxnRequest request,
            boolean single,
            @Nullable Consumer<Message> consumer) {
        if (!admit(call, KvValidation.check(request, call.backend().maxOperations()))) {
            return;
        }
        boolean stale = isSerializable(request.getSuccessList())
                && isSerializable(request.getFailureList())
                && request.getSuccessCount() + request.getFailureCount() > 0
                && call.backend().allowsStaleRead();
        TxnCall txn = new TxnCall(call, request, single, consumer);
        if (!txn.writes()) {
            txn.read(stale);
        } else if (admitWrite(call, request)) {
            txn.write();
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
        // node has applied it. A barrier waits until this node has caught up.
        call.ask(
                Request.newBuilder().setHistory(op).build(),
                _ -> call.whenCurrent(() -> call.reply(CompactionResponse.newBuilder()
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
