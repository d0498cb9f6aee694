package io.raftd.client.api;

import io.raftd.client.ChangeFeed;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.HistoryOp;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the events for a {@link KeyWatch} from the cluster. It first lists the existing keys, if
 * the options ask for them, and then streams the changes. The state of this class is accessed only
 * on the client's I/O thread.
 */
final class WatchSource implements ClusterCalls.Resource {
    /** How often an idle node must show that it is alive and has a leader, in ms. */
    static final int PROGRESS_MS = 1000;

    private final ClusterCalls calls;
    private final KeyWatch watch;
    private final ChangeFeed feed;
    private final long revision;

    /** The initial keys that remain to be read, or null. */
    private @Nullable Keys unlisted;

    private boolean closed;

    WatchSource(
            ClusterCalls calls, Keys keys, WatchOptions options, long revision, KeyWatch watch) {
        this.calls = calls;
        this.watch = watch;
        this.revision = revision;
        unlisted = options.listsKeys() ? keys : null;
        HistoryOp.Watch request = HistoryOp.Watch.newBuilder()
                .setKeys(keys.wire)
                .setFrom(options.firstRevision() == 0 ? revision + 1 : options.firstRevision())
                .setPrevious(options.previous())
                .setProgressMs(PROGRESS_MS)
                .build();
        feed = new ChangeFeed(
                calls.wire, request, this::changed, outcome -> fail(RaftdException.of(outcome)));
    }

    Optional<RaftdException> refusal() {
        return Optional.ofNullable(feed.refusal()).map(RaftdException::of);
    }

    /** Starts or continues fetching. Any thread may call this. */
    void resume() {
        calls.wire.execute(this::fetch);
    }

    private void fetch() {
        if (closed || !calls.register(this)) {
            return;
        }
        Keys keys = unlisted;
        if (keys == null) {
            feed.start();
        } else {
            calls.when(
                    calls.reads.page(TxnOp.get(keys).at(revision)),
                    page -> listed(keys, page),
                    error -> calls.retry(error, this::fetch, this::fail));
        }
    }

    private void listed(Keys keys, KeyListing page) {
        List<KeyEvent> events = page.items().stream()
                .map(item -> new KeyEvent(item, Optional.empty()))
                .toList();
        boolean space = events.isEmpty()
                || watch.add(new WatchBatch(WatchBatch.Kind.INITIAL, events, revision));
        unlisted = page.more() ? keys.after(page.lastKey()) : null;
        if (unlisted == null) {
            space = watch.add(new WatchBatch(WatchBatch.Kind.SYNCED, List.of(), revision));
        }
        if (space) {
            fetch();
        }
    }

    private void changed(ChangePage page) {
        List<KeyEvent> events = page.getChangesList().stream().map(KeyEvent::of).toList();
        WatchBatch.Kind kind =
                events.isEmpty() ? WatchBatch.Kind.PROGRESS : WatchBatch.Kind.CHANGES;
        if (!watch.add(new WatchBatch(kind, events, page.getThrough()))) {
            feed.stop();
        }
    }

    private void fail(RaftdException error) {
        watch.fail(error);
        close();
    }

    /** Stops fetching permanently. Any thread may call this. */
    void close() {
        calls.wire.execute(() -> {
            closed = true;
            feed.stop();
            calls.unregister(this);
        });
    }

    @Override
    public void clientClosed() {
        watch.close();
    }
}
