package io.raftd.server;

import io.raftd.budget.Pool;
import io.raftd.budget.Pools;
import io.raftd.keys.KeyRange;
import io.raftd.kv.LocalStore;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.QueryResult;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Phrases;
import io.raftd.watch.Watch;
import io.raftd.watch.Watcher;
import io.raftd.watch.Watches;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Manages the watches of one client connection. A watch streams the changes to a range of keys to
 * the client. It can send any number of responses, which all carry the id of the request that
 * opened the watch.
 */
final class ClientWatches {
    private final ClientConnection connection;
    private final Pool.Account account;
    private final Watches watches;
    private final LocalStore store;
    private final Map<Long, Opened> open = new HashMap<>();

    private record Opened(Watch watch, Sender sender, long bytes) {}

    ClientWatches(ClientConnection connection, Pool.Account account, StoreServices services) {
        this.connection = connection;
        this.account = account;
        watches = services.watches();
        store = services.store();
    }

    boolean contains(long id) {
        return !open.isEmpty() && open.containsKey(id);
    }

    /** Opens a watch and returns its first response. */
    ClientResponse open(long id, HistoryOp.Watch request) {
        KeyRange keys = TxnDecoder.range(request.getKeys());
        if (!store.totals().keepsHistory()) {
            return ClientResponse.failed(ErrorCode.BUSY, "this node keeps no history yet");
        }
        long bytes = Pools.watchBytes(request.getKeys());
        if (!account.take(bytes)) {
            return ClientResponse.failed(ErrorCode.BUSY, account.refusal());
        }
        Sender sender = new Sender(id, request);
        Watch watch = watches.open(keys, request.getFrom(), request.getPrevious(), sender);
        if (watch == null) {
            account.release(bytes);
            return ClientResponse.failed(ErrorCode.BUSY, "this node has too many watches");
        }
        open.put(id, new Opened(watch, sender, bytes));
        sender.scheduleProgress();
        return ClientResponse.of(Response.newBuilder().setChanges(progress(watch)));
    }

    /** Ends a watch if it is still open. Returns the response to the client's cancel request. */
    ClientResponse cancel(long id) {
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
                    && sender.hasRoom(0)) {
                sender.send(Response.newBuilder().setChanges(progress(opened.watch)));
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

    void resume() {
        watches.resume();
    }

    void close() {
        open.values().forEach(opened -> watches.close(opened.watch));
        List.copyOf(open.keySet()).forEach(this::forget);
    }

    private @Nullable Opened forget(long id) {
        Opened opened = open.remove(id);
        if (opened != null) {
            account.release(opened.bytes);
        }
        return opened;
    }

    private final class Sender implements Watcher {
        private final long id;
        private final boolean previous;
        private final long progressNs;
        private long sentAt = System.nanoTime();

        Sender(long id, HistoryOp.Watch request) {
            this.id = id;
            previous = request.getPrevious();
            progressNs =
                    TimeUnit.MILLISECONDS.toNanos(Integer.toUnsignedLong(request.getProgressMs()));
        }

        @Override
        public boolean hasRoom(long bytes) {
            return connection.hasRoomToStream(bytes);
        }

        @Override
        public void changes(QueryResult.Changes page) {
            send(ResultEncoder.changes(page, previous));
        }

        @Override
        public void compacted(long oldest) {
            forget(id);
            send(ResultEncoder.declined(new Declined(Declined.Cause.COMPACTED, oldest)));
        }

        @Override
        public void tooSlow() {
            forget(id);
            send(ResultEncoder.rejected(
                    ErrorCode.FAILED,
                    Rejection.Cause.SLOW_READER,
                    "the watch was cancelled, because " + Phrases.size(Watches.MAX_WAITING_BYTES)
                            + " of changes were waiting to be read"));
        }

        void scheduleProgress() {
            if (progressNs != 0) {
                connection.checkBy(sentAt + progressNs);
            }
        }

        void send(Response.Builder response) {
            sentAt = System.nanoTime();
            connection.stream(id, ClientResponse.of(response));
        }
    }
}
