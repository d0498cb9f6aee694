package io.raftd.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.netty.util.concurrent.Future;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.security.Denial;
import io.raftd.security.Permissions;
import io.raftd.watch.WatchFeed;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves one call of etcd's Watch service, in which a client creates and cancels any number of
 * watches.
 */
final class WatchStream implements RpcListener {
    /** Creating and confirming a watch takes about as long as visiting this many keys. */
    private static final int REQUEST_WORK = 128 * WorkBudget.KEY;

    private static final long NO_WATCH = -1;
    private static final long PROGRESS_RETRY_MS = 20;
    private static final int MAX_COMPACTED = 16;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final EtcdCall call;
    private final ClientMeter meter;
    private final Backend backend;
    private final WatchFeed feed;
    private final Map<Long, StreamedWatch> watches = new HashMap<>();
    private final Map<Long, KeySpan> spans = new HashMap<>();

    /**
     * The ids of the latest watches that a compaction has ended. If the client cancels such a
     * watch, this stream confirms the cancellation, as etcd does.
     */
    private final Set<Long> compacted = new LinkedHashSet<>();

    private final Future<?> ticking;
    private long nextId;
    private boolean betweenFragments;
    private boolean authorizing;

    /**
     * The revision that the answer to a progress request must reach, or 0 if no such request is
     * pending.
     */
    private long progressDue;

    WatchStream(EtcdCall started) {
        meter = started.backend().router().meter(started.caller());
        call = started.catching(error -> {
            onCancel();
            started.fail(error);
        });
        backend = call.backend();
        feed = call.watchFeed();
        ticking =
                backend.loop().scheduleWithFixedDelay(this::notifyProgress, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public int requestWork() {
        return REQUEST_WORK;
    }

    @Override
    public void onRequest(Message message) {
        if (backend.keepsHistory()) {
            serve((WatchRequest) message);
        } else {
            call.rpc().pauseInput(true);
            call.whenWatchable(() -> serve((WatchRequest) message));
        }
    }

    private void serve(WatchRequest request) {
        if (!call.rpc().isOpen()) {
            return;
        }
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> {
                authorize(request.getCreateRequest());
                return;
            }
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> requestProgress();
            case REQUESTUNION_NOT_SET -> {
                // Like etcd, ignore the kinds of request that only newer clients know.
            }
        }
        call.rpc().pauseInput(!call.rpc().hasSpace(0));
    }

    /** The stream reads nothing while the node catches up to confirm a denial. */
    private void authorize(WatchCreateRequest request) {
        KeySpan span = KvTranslation.span(
                request.getKey().isEmpty() ? ZERO : request.getKey(), request.getRangeEnd());
        if (call.mayStillWatch(span)) {
            create(request, span);
            call.rpc().pauseInput(!call.rpc().hasSpace(0));
        } else {
            authorizing = true;
            call.rpc().pauseInput(true);
            Runnable decide = () -> decideWhenFree(request, span);
            call.catching(_ -> decide.run()).authorize(Permissions.watch(span), decide);
        }
    }

    /** Waits until no other response is under way, and goes by the rights of that moment. */
    private void decideWhenFree(WatchCreateRequest request, KeySpan span) {
        if (!call.rpc().isOpen()) {
            return;
        }
        if (betweenFragments || !call.rpc().hasSpace(0)) {
            backend.loop()
                    .schedule(
                            () -> decideWhenFree(request, span),
                            PROGRESS_RETRY_MS,
                            TimeUnit.MILLISECONDS);
            return;
        }
        Denial denial = Permissions.denial(
                backend.authorizer().refresh(call.caller()), Permissions.watch(span));
        if (denial == null) {
            create(request, span);
        } else if (denial.isFinal()) {
            refuse(EtcdErrors.cancelReason(EtcdErrors.of(denial)));
        } else {
            call.fail(EtcdErrors.of(denial));
            return;
        }
        authorizing = false;
        call.rpc().pauseInput(false);
    }

    @Override
    public void onRightsChanged() {
        if (!spans.values().stream().allMatch(call::mayStillWatch)) {
            call.fail(EtcdErrors.RIGHTS_CHANGED);
        }
    }

    private void create(WatchCreateRequest request, KeySpan span) {
        KeyRange keys = Txns.range(span);
        if (request.getStartRevision() < 0) {
            refuse("etcdserver: mvcc: required revision has been compacted");
        } else if (!keys.contains(keys.key())) {
            refuse("mvcc: watcher range is empty");
        } else if (request.getWatchId() != 0 && watches.containsKey(request.getWatchId())) {
            refuse("mvcc: duplicate watch ID provided on the WatchStream");
        } else {
            long id = request.getWatchId() == 0 ? unusedId() : request.getWatchId();
            long bytes = Pools.watchBytes(span);
            StreamedWatch watch = new StreamedWatch(call, id, request, this);
            if (!call.watchMemory().take(bytes)) {
                refuse("raftd: " + call.watchMemory().refusal());
            } else {
                watch.open(feed, keys);
                spans.put(id, span);
                meter.addWatches(1);
                watches.put(id, watch);
                call.rpc().send(response(id).setCreated(true).build());
            }
        }
    }

    /**
     * Reserves the stream for the rest of a response, or frees it. etcd's Go client assembles one
     * response at a time, and loses events if anything comes between its fragments.
     */
    void setBetweenFragments(boolean between) {
        betweenFragments = between;
        call.rpc().pauseInput(between || authorizing);
    }

    /** Forgets a watch that a compaction has ended. */
    void ended(long id) {
        forget(id);
        compacted.add(id);
        if (compacted.size() > MAX_COMPACTED) {
            compacted.remove(compacted.iterator().next());
        }
    }

    private @Nullable StreamedWatch forget(long id) {
        KeySpan span = spans.remove(id);
        if (span != null) {
            call.watchMemory().release(Pools.watchBytes(span));
            meter.addWatches(-1);
        }
        return watches.remove(id);
    }

    private long unusedId() {
        while (watches.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void refuse(String reason) {
        call.rpc()
                .send(response(NO_WATCH)
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason(reason)
                        .build());
    }

    private void cancel(long id) {
        StreamedWatch watch = forget(id);
        if (watch != null) {
            watch.close();
        }
        if (compacted.remove(id) || watch != null) {
            call.rpc().send(response(id).setCanceled(true).build());
        }
    }

    private WatchResponse.Builder response(long id) {
        return WatchResponse.newBuilder().setHeader(backend.header()).setWatchId(id);
    }

    private void requestProgress() {
        if (progressDue == 0) {
            progressDue = backend.revision();
            answerProgress();
        }
    }

    /** Answers a progress request as soon as all watches are up to date. */
    private void answerProgress() {
        if (watches.isEmpty()
                || watches.values().stream().anyMatch(watch -> watch.startsAfter(progressDue))) {
            progressDue = 0;
            return;
        }
        // All watches must have reached the same revision. If the reported revision were lower than
        // the revision of an event already sent, the client would receive that event again after a
        // reconnect.
        var through =
                watches.values().stream().mapToLong(StreamedWatch::through).summaryStatistics();
        if (through.getMin() >= progressDue
                && through.getMin() == through.getMax()
                && !betweenFragments
                && call.rpc().hasSpace(0)) {
            progressDue = 0;
            call.rpc()
                    .send(response(NO_WATCH)
                            .setHeader(call.header(through.getMin()))
                            .build());
        } else {
            backend.loop().schedule(this::answerProgress, PROGRESS_RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void notifyProgress() {
        if (!betweenFragments) {
            long now = call.backend().nanoTime();
            watches.values().forEach(watch -> watch.notifyProgress(now));
        }
    }

    @Override
    public void onSpace() {
        call.rpc().pauseInput(betweenFragments || authorizing);
        feed.resume();
    }

    @Override
    public void onCancel() {
        ticking.cancel(false);
        watches.values().forEach(StreamedWatch::close);
        List.copyOf(watches.keySet()).forEach(this::forget);
    }
}
