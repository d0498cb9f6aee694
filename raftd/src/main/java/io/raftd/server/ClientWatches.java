package io.raftd.server;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.security.Permissions;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;
import io.raftd.server.call.ResultEncoder;
import io.raftd.server.store.HistoryPage;
import io.raftd.server.store.StoreServices;
import io.raftd.server.store.TxnDecoder;
import io.raftd.watch.LargeRevision;
import io.raftd.watch.Watch;
import io.raftd.watch.WatchFeed;
import io.raftd.watch.WatchPage;
import io.raftd.watch.Watcher;
import io.raftd.watch.Watches;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Manages the watches of one client connection. A watch streams the changes to a range of keys to
 * the client. It can send any number of responses, which all carry the id of the request that
 * opened the watch.
 */
final class ClientWatches implements RequestOrigin.Watching {
    /** Encodes changes as the first field of a {@link ChangePage}. */
    private record Encoding() implements Function<List<Change>, ByteString> {
        @Override
        public ByteString apply(List<Change> changes) {
            return ResultEncoder.changes(changes, true).build().toByteString();
        }
    }

    private final ClientConnection connection;
    private final Pool.Account account;
    private final WatchFeed feed;
    private final Watches watches;
    private final LocalStore store;
    private final Map<Long, Opened> open = new HashMap<>();

    private record Opened(Watch watch, Sender sender, long bytes, KeySpan keys) {}

    ClientWatches(ClientConnection connection, Pool.Account account, StoreServices services) {
        this.connection = connection;
        this.account = account;
        watches = services.watches();
        store = services.store();
        ClientOutput output = connection.output();
        feed = watches.feed(output.pages::submit, output::hasSpaceToStream);
        output.onSpace(feed::resume);
    }

    boolean contains(long id) {
        return !open.isEmpty() && open.containsKey(id);
    }

    /** Opens a watch and returns its first response. */
    @Override
    public ClientResponse open(long id, HistoryOp.Watch request) {
        KeyRange keys = TxnDecoder.range(request.getKeys());
        long bytes = Pools.watchBytes(request.getKeys());
        if (!account.take(bytes)) {
            return ClientResponse.failed(ErrorCode.BUSY, account.refusal());
        }
        Sender sender = new Sender(id, request);
        Watch watch = feed.open(keys, request.getFrom(), request.getPrevious(), sender);
        open.put(id, new Opened(watch, sender, bytes, request.getKeys()));
        connection.meter().addWatches(1);
        sender.scheduleProgress();
        return ClientResponse.of(Response.newBuilder().setChanges(progress(watch)));
    }

    /** Ends a watch if it is still open. Returns the response to the client's cancel request. */
    @Override
    public ClientResponse cancel(long id) {
        Opened opened = forget(id);
        if (opened != null) {
            opened.sender.send(
                    Response.newBuilder().setChanges(progress(opened.watch).setCancelled(true)));
            watches.close(opened.watch);
        }
        return ClientResponse.of(Response.newBuilder());
    }

    /**
     * Sends a progress report for each watch that has sent nothing for the interval that its client
     * chose. The report names the revision up to which the client has been sent all changes.
     */
    void reportProgress(long now, boolean hasLeader) {
        for (Opened opened : open.values()) {
            Sender sender = opened.sender;
            if (hasLeader
                    && sender.progressNs != 0
                    && now - sender.sentAt >= sender.progressNs
                    && connection.output().hasSpaceToStream()) {
                sender.send(Response.newBuilder()
                        .setChanges(progress(opened.watch).setFragment(sender.withinRevision)));
            }
            sender.scheduleProgress();
        }
    }

    private ChangePage.Builder progress(Watch watch) {
        QueryResult.Totals totals = store.totals();
        return ChangePage.newBuilder()
                .setThrough(watches.through(watch))
                .setRevision(totals.revision())
                .setOldest(totals.oldest());
    }

    boolean areAllowedFor(Caller caller) {
        return open.values().stream()
                .allMatch(opened ->
                        Permissions.denial(caller, Permissions.watch(opened.keys)) == null);
    }

    void countAsUnread() {
        watches.countCancelled(open.size());
    }

    void close() {
        open.values().forEach(opened -> watches.close(opened.watch));
        List.copyOf(open.keySet()).forEach(this::forget);
    }

    private @Nullable Opened forget(long id) {
        Opened opened = open.remove(id);
        if (opened != null) {
            account.release(opened.bytes);
            connection.meter().addWatches(-1);
        }
        return opened;
    }

    private final class Sender implements Watcher {
        private final long id;
        private final boolean fragments;
        private final long progressNs;
        private boolean withinRevision;
        private long sentAt = connection.nanoTime();

        Sender(long id, HistoryOp.Watch request) {
            this.id = id;
            fragments = request.getFragments();
            progressNs =
                    TimeUnit.MILLISECONDS.toNanos(Integer.toUnsignedLong(request.getProgressMs()));
        }

        @Override
        public void changes(WatchPage page) {
            withinRevision = page.isFragment();
            send(page.encoded(new Encoding()), page);
        }

        @Override
        public boolean takeWhole(LargeRevision revision) {
            if (!fragments) {
                connection.output().build(HistoryPage.MAX_BYTES, new WholeRevision(revision));
            }
            return !fragments;
        }

        /** Collects a revision into one frame, for a client that does not take fragments. */
        private final class WholeRevision implements Job {
            private final LargeRevision revision;
            private ByteString changes = ByteString.EMPTY;
            private @Nullable WatchPage page;
            private long bytes;

            WholeRevision(LargeRevision revision) {
                this.revision = revision;
            }

            @Override
            public boolean run(WorkBudget budget) {
                Opened opened = open.get(id);
                if (opened == null || opened.sender != Sender.this) {
                    return false;
                }
                page = revision.pageAfter(page, budget);
                bytes += page == null ? 0 : page.bytes();
                if (page == null || bytes > HistoryPage.MAX_BYTES) {
                    watches.close(opened.watch);
                    compacted(Math.max(revision.revision() + 1, store.reader().oldestRevision()));
                    return false;
                }
                changes = changes.concat(page.encoded(new Encoding()));
                if (!page.isFragment()) {
                    send(changes, page);
                    revision.done();
                }
                return page.isFragment();
            }
        }

        /** Sends encoded changes, which end with those of {@code last}. */
        private void send(ByteString changes, WatchPage last) {
            StoreReader reader = store.reader();
            ByteString rest = ChangePage.newBuilder()
                    .setThrough(last.through())
                    .setRevision(reader.revision())
                    .setOldest(reader.oldestRevision())
                    .setFragment(last.isFragment())
                    .build()
                    .toByteString();
            sentAt = connection.nanoTime();
            connection.stream(
                    id,
                    ClientResponse.encoded(Response.CHANGES_FIELD_NUMBER, changes.concat(rest)));
        }

        @Override
        public void compacted(long oldest) {
            forget(id);
            send(ResultEncoder.declined(new Declined(Declined.Cause.COMPACTED, oldest)));
        }

        @Override
        public void overtaken() {
            watches.close(requireNonNull(forget(id)).watch);
            send(ResultEncoder.rejected(
                    ErrorCode.FAILED,
                    Rejection.Cause.SLOW_READER,
                    "the watch was cancelled: the client read too slowly, and its unread changes"
                            + " are no longer in the history"));
        }

        void scheduleProgress() {
            if (progressNs != 0) {
                connection.checkBy(sentAt + progressNs);
            }
        }

        void send(Response.Builder response) {
            sentAt = connection.nanoTime();
            connection.stream(id, ClientResponse.of(response));
        }
    }
}
