package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.KeyTally;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.CompactionRequest;
import io.raftd.etcd.wire.CompactionResponse;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.LeaseKeepAliveRequest;
import io.raftd.etcd.wire.LeaseKeepAliveResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/** Writes keys and leases to the etcd that is the target of an export. */
final class ExportTarget {
    /** Grants that are in flight together share an fsync. */
    private static final int GRANTS_AT_ONCE = 64;

    /** etcd's default for {@code --max-txn-ops}. */
    private static final int BATCH_KEYS = 128;

    private static final int BATCH_BYTES = 256 << 10;

    private final EtcdConnection etcd;
    private final KeyRange range;
    private final Runnable beforeWriting;
    private final long startNanos = System.nanoTime();
    private final Queue<Renewal> renewals =
            new PriorityQueue<>(Comparator.comparingLong(Renewal::dueMs));
    private final TxnRequest.Builder batch = TxnRequest.newBuilder();
    private ByteString firstKey = ByteString.EMPTY;
    private long batchBytes;
    private long changed;

    private record Renewal(long lease, long dueMs) {}

    /** {@code beforeWriting} may throw to stop the export. */
    ExportTarget(EtcdConnection etcd, KeyRange range, Runnable beforeWriting) {
        this.beforeWriting = beforeWriting;
        this.etcd = etcd;
        this.range = range;
    }

    /** Returns what etcd has now. */
    EtcdSource contents() {
        return new EtcdSource(etcd, range);
    }

    /** Returns the number of writes and deletions so far. */
    long changed() {
        return changed;
    }

    /** Creates the leases, and renews those that etcd has from before the move or an export. */
    void keepLeases(List<Long> ids, LongUnaryOperator ttlMs) {
        for (int i = 0; i < ids.size(); i += GRANTS_AT_ONCE) {
            int end = Math.min(ids.size(), i + GRANTS_AT_ONCE);
            List<LeaseGrantRequest> grants = ids.subList(i, end).stream()
                    .map(id -> LeaseGrantRequest.newBuilder()
                            .setID(id)
                            .setTTL((ttlMs.applyAsLong(id) + 999) / 1000)
                            .build())
                    .toList();
            Set<Long> existing;
            try {
                existing = etcd.attempt(member -> grant(member, grants));
            } catch (GrpcException e) {
                throw refused(e);
            }
            for (LeaseGrantRequest grant : grants) {
                if (existing.contains(grant.getID())) {
                    renew(grant.getID());
                } else {
                    schedule(grant.getID(), grant.getTTL());
                }
            }
            renewDueLeases();
        }
    }

    /** Sends the grants together, and returns the ids of the leases that exist already. */
    private static Set<Long> grant(GrpcClient member, List<LeaseGrantRequest> grants)
            throws GrpcException, InterruptedException {
        List<CompletableFuture<LeaseGrantResponse>> calls = grants.stream()
                .map(grant -> member.callAsync(
                        "/etcdserverpb.Lease/LeaseGrant", grant, LeaseGrantResponse.parser()))
                .toList();
        Set<Long> existing = new HashSet<>();
        for (int i = 0; i < calls.size(); i++) {
            try {
                member.result(calls.get(i));
            } catch (GrpcException e) {
                if (e.status().code() != RpcCode.FAILED_PRECONDITION) {
                    throw e;
                }
                existing.add(grants.get(i).getID());
            }
        }
        return existing;
    }

    /** Renews the leases that have used a third of their time. */
    void renewDueLeases() {
        long now = elapsedMs();
        while (!renewals.isEmpty() && renewals.element().dueMs < now) {
            renew(renewals.remove().lease);
        }
    }

    private void renew(long id) {
        try {
            long seconds = etcd.call(
                            "Lease/LeaseKeepAlive",
                            LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                            LeaseKeepAliveResponse.parser())
                    .getTTL();
            if (seconds <= 0) {
                throw new Failure(
                                ErrorCode.FAILED,
                                "the lease " + Long.toHexString(id) + " has expired in etcd")
                        .withNext("run this command again");
            }
            schedule(id, seconds);
        } catch (GrpcException e) {
            throw refused(e);
        }
    }

    private void schedule(long id, long seconds) {
        renewals.add(new Renewal(id, elapsedMs() + seconds * 1000 / 3));
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    void put(KeyValue item) {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(item.getKey())
                .setValue(item.getValue())
                .setLease(item.getLease());
        add(item.getKey(), RequestOp.newBuilder().setRequestPut(put).build());
    }

    void delete(ByteString key) {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(key);
        add(key, RequestOp.newBuilder().setRequestDeleteRange(delete).build());
    }

    private void add(ByteString key, RequestOp operation) {
        int bytes = operation.getSerializedSize();
        if (batch.getSuccessCount() == BATCH_KEYS || batchBytes + bytes > BATCH_BYTES) {
            flush();
        }
        firstKey = batch.getSuccessCount() == 0 ? key : firstKey;
        batch.addSuccess(operation);
        batchBytes += bytes;
    }

    void flush() {
        if (batch.getSuccessCount() == 0) {
            return;
        }
        beforeWriting.run();
        try {
            etcd.call("KV/Txn", batch.build(), TxnResponse.parser());
        } catch (GrpcException e) {
            Failure failure = refused(e);
            throw failure.withMessage(
                    failure.getMessage() + ", at the key " + KeyTally.quote(firstKey));
        }
        changed += batch.getSuccessCount();
        batch.clear();
        batchBytes = 0;
        renewDueLeases();
    }

    /**
     * Drops etcd's history, which has changes that raftd never had. Returns false if the user may
     * not do that.
     */
    boolean compact() {
        CompactionRequest all = CompactionRequest.newBuilder()
                .setRevision(contents().revision())
                .build();
        try {
            etcd.call("KV/Compact", all, CompactionResponse.parser());
            return true;
        } catch (GrpcException e) {
            return switch (e.status().code()) {
                case OUT_OF_RANGE -> true;
                case PERMISSION_DENIED -> false;
                default -> throw refused(e);
            };
        }
    }

    private static Failure refused(GrpcException e) {
        String message = "etcd answered: " + e.getMessage();
        return switch (e.status().code()) {
            case PERMISSION_DENIED ->
                new Failure(ErrorCode.DENIED, message)
                        .withNext("use a --user or --cert that may write all keys");
            case INVALID_ARGUMENT, RESOURCE_EXHAUSTED ->
                new Failure(ErrorCode.FAILED, message)
                        .withNext("check etcd's --max-request-bytes, --max-txn-ops and"
                                + " --quota-backend-bytes");
            default -> EtcdSource.refused(e);
        };
    }
}
