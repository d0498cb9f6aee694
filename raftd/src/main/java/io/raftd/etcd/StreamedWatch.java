package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;
import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.SharedElements;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchCreateRequest.FilterType;
import io.raftd.etcd.wire.WatchEvent;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.watch.LargeRevision;
import io.raftd.watch.Watch;
import io.raftd.watch.WatchFeed;
import io.raftd.watch.WatchPage;
import io.raftd.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One of the watches that an etcd client has created on a {@link WatchStream}. It converts the
 * store's changes to etcd's watch events, and sends them to the client.
 */
final class StreamedWatch implements Watcher {

    /**
     * The time between progress reports. A client that reconnects resumes at the last reported
     * revision, which must still be in the history. etcd's interval of 10 minutes would be too
     * long, because a busy cluster's history covers less time than that.
     */
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);

    private final EtcdCall call;
    private final long id;
    private final long start;
    private final Encoding encoding;
    private final boolean previous;
    private final boolean fragments;
    private final boolean progress;
    private final WatchStream stream;
    private @Nullable Watch watch;

    /** Whether the client has got a fragment, and waits for the rest of its revision. */
    private boolean withinRevision;

    private long sentAt;

    StreamedWatch(EtcdCall call, long id, WatchCreateRequest request, WatchStream stream) {
        this.call = call;
        this.id = id;
        this.stream = stream;
        sentAt = call.backend().nanoTime();
        start = request.getStartRevision();
        encoding = new Encoding(
                !request.getFiltersList().contains(FilterType.NOPUT),
                !request.getFiltersList().contains(FilterType.NODELETE));
        previous = request.getPrevKv();
        fragments = request.getFragment();
        progress = request.getProgressNotify();
    }

    void open(WatchFeed feed, KeyRange keys) {
        long from = start == 0 ? call.backend().revision() + 1 : start;
        watch = feed.open(keys, from, previous, this);
    }

    @Override
    public boolean holdsFeed() {
        return withinRevision;
    }

    /** By default etcd drops no revision unasked, so some of its clients are not ready for that. */
    @Override
    public boolean crossesGaps() {
        return true;
    }

    private void setWithinRevision(boolean within) {
        if (within != withinRevision) {
            withinRevision = within;
            stream.setBetweenFragments(within);
        }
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
                && call.rpc().hasSpace(0)) {
            send(WatchResponse.newBuilder(), through());
        }
    }

    @Override
    public void changes(WatchPage page) {
        SharedElements events = page.encoded(encoding);
        if (!events.isEmpty() || withinRevision && !page.isFragment()) {
            setWithinRevision(page.isFragment());
            long revision = page.through() + (withinRevision ? 1 : 0);
            sentAt = call.backend().nanoTime();
            call.rpc()
                    .send(
                            head(revision).setFragment(withinRevision).build(),
                            WatchResponse.EVENTS_FIELD_NUMBER,
                            events);
        }
    }

    @Override
    public boolean takeWhole(LargeRevision revision) {
        if (!fragments) {
            // If the filters leave no event, the client takes the header's revision for progress.
            WatchResponse.Builder head = head(revision.revision());
            sentAt = call.backend().nanoTime();
            call.rpc()
                    .send(
                            new LargeMessage(
                                    head.build(),
                                    WatchResponse.EVENTS_FIELD_NUMBER,
                                    () -> new Events(revision)),
                            revision::done);
        }
        return !fragments;
    }

    /** Clients resume after the revision in the header, so it must not pass an unsent event. */
    private WatchResponse.Builder head(long revision) {
        return WatchResponse.newBuilder().setHeader(call.header(revision)).setWatchId(id);
    }

    @Override
    public void compacted(long oldest) {
        setWithinRevision(false);
        stream.ended(id);
        send(
                WatchResponse.newBuilder().setCanceled(true).setCompactRevision(oldest),
                call.backend().revision());
    }

    private void send(WatchResponse.Builder response, long revision) {
        sentAt = call.backend().nanoTime();
        call.rpc().send(response.setHeader(call.header(revision)).setWatchId(id).build());
    }

    /** One pass over the events of a revision that goes out as a single response. */
    private final class Events implements LargeMessage.Elements {
        private final LargeRevision revision;
        private @Nullable WatchPage page;

        Events(LargeRevision revision) {
            this.revision = revision;
        }

        @Override
        public @Nullable Object next(WorkBudget budget) {
            page = revision.pageAfter(page, budget);
            if (page == null) {
                throw new LargeMessage.Lost(EtcdErrors.REVISION_GONE);
            }
            return page.encoded(encoding);
        }

        @Override
        public boolean isDone() {
            return page != null && !page.isFragment();
        }
    }

    /** Turns changes into events. Watches with the same filters share the result. */
    private record Encoding(boolean puts, boolean deletes)
            implements Function<List<Change>, SharedElements> {
        @Override
        public SharedElements apply(List<Change> changes) {
            List<WatchEvent> events = new ArrayList<>(changes.size());
            for (Change change : changes) {
                if (change.item() == null ? deletes : puts) {
                    events.add(event(change).build());
                }
            }
            return new SharedElements(events);
        }

        private static WatchEvent.Builder event(Change change) {
            WatchEvent.Builder event = WatchEvent.newBuilder();
            if (change.previous() != null) {
                event.setPrevKv(KvTranslation.pair(change.previous()));
            }
            return change.item() != null
                    ? event.setKv(KvTranslation.pair(change.item()))
                    : event.setType(WatchEvent.EventType.DELETE)
                            .setKv(KeyValuePair.newBuilder()
                                    .setKey(unsafeWrap(change.key()))
                                    .setModRevision(change.revision()));
        }
    }
}
