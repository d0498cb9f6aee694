package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;
import static java.util.Objects.requireNonNull;

import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchCreateRequest.FilterType;
import io.raftd.etcd.wire.WatchEvent;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.QueryResult;
import io.raftd.watch.Watch;
import io.raftd.watch.Watcher;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One of the watches that an etcd client has created on a {@link WatchStream}. It converts the
 * store's changes to etcd's watch events, and sends them to the client.
 */
final class StreamedWatch implements Watcher.Patient {
    /**
     * When a response reaches this size, the remaining events go into a new response as soon as a
     * split is allowed. Many clients accept at most 4 MiB per response.
     */
    private static final int RESPONSE_BYTES = 1 << 20;

    /**
     * The time between progress reports. A client that reconnects resumes at the last reported
     * revision, which must still be in the history. etcd's interval of 10 minutes would be too
     * long, because a busy cluster's history covers less time than that.
     */
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);

    private final EtcdCall call;
    private final long id;
    private final long start;
    private final boolean puts;
    private final boolean deletes;
    private final boolean previous;
    private final boolean fragments;
    private final boolean progress;
    private final Runnable ended;
    private @Nullable Watch watch;
    private long sentAt = System.nanoTime();

    StreamedWatch(EtcdCall call, long id, WatchCreateRequest request, Runnable ended) {
        this.call = call;
        this.id = id;
        this.ended = ended;
        start = request.getStartRevision();
        puts = !request.getFiltersList().contains(FilterType.NOPUT);
        deletes = !request.getFiltersList().contains(FilterType.NODELETE);
        previous = request.getPrevKv();
        fragments = request.getFragment();
        progress = request.getProgressNotify();
    }

    /** Starts to watch, or returns false if the node has too many watches. */
    boolean open(KeyRange keys) {
        long from = start == 0 ? call.backend().revision() + 1 : Math.max(1, start);
        watch = call.backend().watches().open(keys, from, previous, this);
        return watch != null;
    }

    void close() {
        call.backend().watches().close(requireNonNull(watch));
    }

    /**
     * Returns whether the watch starts after this revision. Such a revision must not be reported as
     * progress, because a client that reconnects would resume there, before the requested start.
     */
    boolean startsAfter(long revision) {
        return start > revision;
    }

    /** Returns the revision up to which all events have been sent. */
    long through() {
        return call.backend().watches().through(requireNonNull(watch));
    }

    /**
     * Sends a progress report if the watch has been idle and the client has asked for such reports.
     */
    void notifyProgress(long now) {
        if (progress
                && now - sentAt >= PROGRESS_NS
                && requireNonNull(watch).isCurrent()
                && !startsAfter(through())
                && hasRoom(0)) {
            send(WatchResponse.newBuilder(), through());
        }
    }

    @Override
    public boolean hasRoom(long bytes) {
        return call.rpc().hasRoom((int) bytes);
    }

    @Override
    public void changes(QueryResult.Changes page) {
        long revision = call.backend().revision();
        WatchResponse.Builder response = WatchResponse.newBuilder();
        long bytes = 0;
        long last = 0;
        for (Change change : page.changes()) {
            if (change.item() == null ? !deletes : !puts) {
                continue;
            }
            boolean sameRevision = change.revision() == last;
            if (bytes >= RESPONSE_BYTES && (fragments || !sameRevision)) {
                send(response.setFragment(sameRevision), revision);
                response.clear();
                bytes = 0;
            }
            response.addEvents(event(change));
            bytes += change.bytes(previous);
            last = change.revision();
        }
        if (bytes > 0) {
            send(response, revision);
        }
    }

    private WatchEvent.Builder event(Change change) {
        WatchEvent.Builder event = WatchEvent.newBuilder();
        if (previous && change.previous() != null) {
            event.setPrevKv(KvTranslation.pair(change.previous()));
        }
        return change.item() != null
                ? event.setKv(KvTranslation.pair(change.item()))
                : event.setType(WatchEvent.EventType.DELETE)
                        .setKv(KeyValuePair.newBuilder()
                                .setKey(unsafeWrap(change.key()))
                                .setModRevision(change.revision()));
    }

    @Override
    public void compacted(long oldest) {
        ended.run();
        send(
                WatchResponse.newBuilder().setCanceled(true).setCompactRevision(oldest),
                call.backend().revision());
    }

    private void send(WatchResponse.Builder response, long revision) {
        sentAt = System.nanoTime();
        call.rpc().send(response.setHeader(call.header(revision)).setWatchId(id).build());
    }
}
