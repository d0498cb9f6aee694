package io.raftd.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;

import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.CampaignRequest;
import io.raftd.etcd.wire.CampaignResponse;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.LockResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.keys.KeyRange;
import io.raftd.kv.QueryResult;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.watch.Watch;
import io.raftd.watch.Watcher;

import org.jspecify.annotations.Nullable;

/**
 * Serves one Lock or Campaign call of etcd's API. The call adds a key to the queue of the lock or
 * election, and is answered when the queue has no older key. If the call ends before that, its key
 * is removed from the queue.
 */
final class QueueWaiter implements RpcListener, Watcher.Patient {
    /** The lease to create for a request that names no lease. Nobody renews this lease. */
    private static final LeaseGrantRequest DEFAULT_LEASE =
            LeaseGrantRequest.newBuilder().setTTL(60).build();

    private static final RpcStatus EXPIRED =
            new RpcStatus(RpcCode.UNKNOWN, "mutex: session is expired");

    private final EtcdCall call;
    private boolean campaign;

    /** This call's key, or null if the key is not known to be in the queue. */
    private @Nullable LeaderKey queued;

    private @Nullable Watch watch;

    QueueWaiter(EtcdCall started) {
        call = started.catching(
                error -> leave(() -> ElectionService.likeEtcd(started).fail(error)));
    }

    @Override
    public void onRequest(Message message) {
        if (message instanceof CampaignRequest request) {
            campaign = true;
            join(request.getName(), request.getLease(), request.getValue());
        } else {
            LockRequest request = (LockRequest) message;
            join(request.getName(), request.getLease(), ByteString.EMPTY);
        }
    }

    private void join(ByteString name, long lease, ByteString value) {
        if (lease == 0) {
            LeaseService.create(call, DEFAULT_LEASE, granted -> join(name, granted.getID(), value));
            return;
        }
        LeaderKey absent = LeaderKey.newBuilder()
                .setName(name)
                .setKey(QueueKeys.key(name, lease))
                .setLease(lease)
                .build();
        RequestOp put = QueueKeys.put(absent, value);
        TxnRequest txn = QueueKeys.ifUnchanged(absent, put).toBuilder()
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(absent.getKey())))
                .build();
        KvService.execute(call, txn, joined -> {
            KeyValuePair existing = joined.getSucceeded()
                    ? null
                    : joined.getResponses(0).getResponseRange().getKvs(0);
            queued = absent.toBuilder()
                    .setRev(
                            existing == null
                                    ? joined.getHeader().getRevision()
                                    : existing.getCreateRevision())
                    .build();
            if (campaign && existing != null && !existing.getValue().equals(value)) {
                KvService.execute(call, QueueKeys.ifUnchanged(queued, put), updated -> check());
            } else {
                check();
            }
        });
    }

    private void check() {
        stopWatching();
        LeaderKey own = queued;
        if (own != null) {
            KvService.execute(
                    call,
                    QueueKeys.ifUnchanged(own, QueueKeys.predecessor(own)),
                    found -> checked(own, found));
        }
    }

    private void checked(LeaderKey own, TxnResponse found) {
        if (!call.rpc().isOpen() || !found.getSucceeded()) {
            call.fail(EXPIRED);
            return;
        }
        RangeResponse ahead = found.getResponses(0).getResponseRange();
        if (ahead.getKvsCount() == 0) {
            call.reply(
                    campaign
                            ? CampaignResponse.newBuilder()
                                    .setHeader(found.getHeader())
                                    .setLeader(own)
                                    .build()
                            : LockResponse.newBuilder()
                                    .setHeader(found.getHeader())
                                    .setKey(own.getKey())
                                    .build());
            return;
        }
        watch = call.backend()
                .watches()
                .open(
                        KeyRange.of(ahead.getKvs(0).getKey().toByteArray()),
                        found.getHeader().getRevision() + 1,
                        false,
                        this);
        if (watch == null) {
            call.fail(EtcdErrors.BUSY);
        }
    }

    @Override
    public boolean hasRoom(long bytes) {
        return true;
    }

    @Override
    public void changes(QueryResult.Changes page) {
        check();
    }

    @Override
    public void compacted(long oldest) {
        check();
    }

    @Override
    public void onCancel() {
        leave(() -> {});
    }

    /**
     * Deletes this call's key, even if the call has ended. If this node knows no leader, the
     * deletion is not retried. A late deletion would be unsafe, because the client may meanwhile
     * have taken the lock with the same key through another node. If the deletion fails, the key
     * remains until its lease ends.
     */
    private void leave(Runnable then) {
        stopWatching();
        LeaderKey own = queued;
        queued = null;
        if (own == null) {
            then.run();
            return;
        }
        Txn.Builder delete =
                KvTranslation.txn(QueueKeys.ifUnchanged(own, QueueKeys.delete(own.getKey())));
        call.backend()
                .router()
                .send(
                        call.caller(),
                        Request.newBuilder().setTxn(delete).build(),
                        call.backend()::hasLeader,
                        (response, body) -> then.run());
    }

    private void stopWatching() {
        if (watch != null) {
            call.backend().watches().close(watch);
            watch = null;
        }
    }
}
