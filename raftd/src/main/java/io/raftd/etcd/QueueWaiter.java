package io.raftd.etcd;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.CampaignRequest;
import io.raftd.etcd.wire.CampaignResponse;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.LockResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.Request;
import io.raftd.watch.Watch;
import io.raftd.watch.WatchPage;
import io.raftd.watch.Watcher;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves one Lock or Campaign call of etcd's API, by running a {@link Contender} on this node. */
final class QueueWaiter implements RpcListener, Watcher, Contender.Call {
    /** The lease to create for a request that names no lease. Nobody renews this lease. */
    private static final LeaseGrantRequest DEFAULT_LEASE =
            LeaseGrantRequest.newBuilder().setTTL(60).build();

    private static final RpcStatus EXPIRED =
            new RpcStatus(RpcCode.UNKNOWN, "mutex: session is expired");

    private final EtcdCall call;
    private boolean campaign;

    private @Nullable Contender contender;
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
            join(request.getName(), request.getLease(), null);
        }
    }

    private void join(ByteString name, long lease, @Nullable ByteString value) {
        if (lease == 0) {
            LeaseService.create(call, DEFAULT_LEASE, granted -> join(name, granted.getID(), value));
        } else {
            contender = new Contender(this, name, lease, value);
            contender.join();
        }
    }

    @Override
    public boolean isOpen() {
        return call.rpc().isOpen();
    }

    @Override
    public void execute(TxnRequest txn, Consumer<TxnResponse> then) {
        KvService.execute(call, txn, then);
    }

    @Override
    public void acquired(LeaderKey key, ResponseHeader header) {
        call.reply(
                campaign
                        ? CampaignResponse.newBuilder()
                                .setHeader(header)
                                .setLeader(key)
                                .build()
                        : LockResponse.newBuilder()
                                .setHeader(header)
                                .setKey(key.getKey())
                                .build());
    }

    @Override
    public void lost() {
        call.fail(EXPIRED);
    }

    @Override
    public void awaitChange(ByteString key, long revision) {
        watch = call.backend().watches().open(KeyRange.of(key.toByteArray()), revision + 1, this);
    }

    private void check() {
        stopWatching();
        requireNonNull(contender).check();
    }

    @Override
    public void changes(WatchPage page) {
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

    /** Takes the key out of the queue. If that fails, the key remains until its lease ends. */
    private void leave(Runnable then) {
        stopWatching();
        TxnRequest removal = contender == null ? null : contender.leave();
        if (removal == null) {
            then.run();
            return;
        }
        Request request =
                Request.newBuilder().setTxn(KvTranslation.txn(removal)).build();
        call.backend()
                .router()
                .send(
                        call.caller(),
                        call.connection(),
                        request,
                        request,
                        call.backend()::hasLeader,
                        (_, _) -> then.run());
    }

    private void stopWatching() {
        if (watch != null) {
            call.backend().watches().close(watch);
            watch = null;
        }
    }
}
