package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaderRequest;
import io.raftd.etcd.wire.LeaderResponse;
import io.raftd.kv.command.Change;
import io.raftd.protocol.Txns;
import io.raftd.watch.Watch;
import io.raftd.watch.WatchFeed;
import io.raftd.watch.WatchPage;
import io.raftd.watch.Watcher;
import org.jspecify.annotations.Nullable;

/**
 * Serves one Observe call of etcd's Election service. The call streams each new leader of an
 * application's election, and each value that the leader publishes with Proclaim.
 */
final class ElectionObserver implements RpcListener, Watcher {
    private final EtcdCall call;
    private final WatchFeed feed;
    private ByteString name = ByteString.EMPTY;
    private @Nullable KeyValuePair leader;
    private @Nullable Watch watch;

    ElectionObserver(EtcdCall call) {
        this.call = call;
        feed = call.watchFeed();
    }

    @Override
    public void onRequest(Message request) {
        name = ((LeaderRequest) request).getName();
        findLeader();
    }

    private void findLeader() {
        onCancel();
        KvService.read(call, QueueKeys.oldest(name), found -> {
            long revision = found.getHeader().getRevision();
            if (found.getKvsCount() == 0) {
                leader = null;
            } else if (leader == null || !found.getKvs(0).equals(leader)) {
                announce(found.getKvs(0), revision);
            }
            if (call.rpc().isOpen()) {
                watch = feed.open(QueueKeys.all(name), revision + 1, false, this);
                onRightsChanged();
            }
        });
    }

    @Override
    public void changes(WatchPage page) {
        for (Change change : page.changes()) {
            if (leader == null || leader.getKey().equals(unsafeWrap(change.key()))) {
                if (change.item() == null) {
                    findLeader();
                    return;
                }
                announce(KvTranslation.pair(change.item()).build(), change.revision());
            }
        }
    }

    private void announce(KeyValuePair current, long revision) {
        leader = current;
        call.rpc()
                .send(LeaderResponse.newBuilder()
                        .setHeader(call.header(revision))
                        .setKv(current)
                        .build());
    }

    @Override
    public void compacted(long oldest) {
        findLeader();
    }

    @Override
    public void onRightsChanged() {
        if (watch != null && !call.mayStillWatch(Txns.span(QueueKeys.all(name)))) {
            onCancel();
            call.fail(EtcdErrors.RIGHTS_CHANGED);
        }
    }

    @Override
    public void onSpace() {
        feed.resume();
    }

    @Override
    public void onCancel() {
        if (watch != null) {
            call.backend().watches().close(watch);
            watch = null;
        }
    }
}
