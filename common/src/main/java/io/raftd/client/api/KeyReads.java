package io.raftd.client.api;

import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Performs a client's reads of keys and of their change history. If a result is too large for one
 * response, this class can fetch it page by page.
 */
final class KeyReads {
    /**
     * The maximum number of attempts to list the current keys. A listing starts again if the
     * cluster drops the listing's revision from the history before the last page is read.
     */
    private static final int LISTING_ATTEMPTS = 3;

    private final ClusterCalls calls;

    KeyReads(ClusterCalls calls) {
        this.calls = calls;
    }

    CompletableFuture<Optional<KeyItem>> get(Bytes key) {
        return calls.send(request(TxnOp.get(Keys.of(key))))
                .thenApply(response -> first(listing(response, 0)));
    }

    static Optional<KeyItem> first(KeyListing listing) {
        return listing.items().stream().findFirst();
    }

    /** Reads a page. Without a limit, more pages will follow, so the node keeps their revision. */
    CompletableFuture<KeyListing> page(TxnOp.Read read) {
        Txn.Range range = read.wire.getRange();
        Request.Builder request = request(read);
        request.getTxnBuilder().getThenBuilder(0).getRangeBuilder().setHold(range.getLimit() == 0);
        return calls.send(request).thenApply(response -> listing(response, range.getRevision()));
    }

    private static Request.Builder request(TxnOp.Read read) {
        return Request.newBuilder().setTxn(Txn.newBuilder().addThen(read.wire));
    }

    private static KeyListing listing(Response response, long revision) {
        return KeyListing.of(response.getTxn().getResults(0), revision);
    }

    /** Reads all pages of a range. Later pages are read at the same revision as the first page. */
    CompletableFuture<KeyListing> all(TxnOp.Read read) {
        return all(read, read.wire.getRange().getRevision() == 0 ? LISTING_ATTEMPTS : 1);
    }

    private CompletableFuture<KeyListing> all(TxnOp.Read read, int attempts) {
        return collect(read, new ArrayList<>())
                .exceptionallyCompose(failure ->
                        attempts > 1 && RaftdException.of(failure) instanceof CompactedException
                                ? all(read, attempts - 1)
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<KeyListing> collect(TxnOp.Read read, List<KeyItem> items) {
        return page(read).thenCompose(page -> {
            items.addAll(page.items());
            return page.more()
                    ? collect(read.after(page), items)
                    : CompletableFuture.completedFuture(
                            new KeyListing(items, page.revision(), false));
        });
    }

    CompletableFuture<List<KeyEvent>> history(Keys keys, long from) {
        return history(keys, from, 0, Long.MAX_VALUE, new ArrayList<>());
    }

    private CompletableFuture<List<KeyEvent>> history(
            Keys keys, long from, int skip, long until, List<KeyEvent> events) {
        Request.Builder request = Request.newBuilder();
        request.getHistoryBuilder()
                .getReadBuilder()
                .setKeys(keys.wire)
                .setFrom(from)
                .setSkip(skip)
                .setFragments(true)
                .setPrevious(true);
        return calls.send(request).thenCompose(response -> {
            ChangePage page = response.getChanges();
            page.getChangesList().forEach(change -> events.add(KeyEvent.of(change)));
            long end = Math.min(until, page.getRevision());
            return page.getThrough() < end
                    ? history(keys, page.getThrough() + 1, page.getSkip(), end, events)
                    : CompletableFuture.completedFuture(List.copyOf(events));
        });
    }
}
