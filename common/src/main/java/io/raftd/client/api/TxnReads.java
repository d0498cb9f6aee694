package io.raftd.client.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Gives a transaction all items that it has read. The answer holds about 4 MiB of them, and none if
 * it answers a retry, so the rest comes from the history.
 *
 * <p>A transaction changes a key at most once. So a read has seen the keys of earlier writes as
 * they are at the transaction's revision, and all others as they were before.
 */
final class TxnReads {
    private static final Comparator<KeyItem> BY_KEY =
            Comparator.comparing(item -> item.key().toByteArray(), Arrays::compareUnsigned);

    private final KeyReads keys;
    private final TxnRequest request;
    private final TxnResult result;
    private final List<Txn.Op> ran;

    TxnReads(KeyReads keys, TxnRequest request, TxnResult result) {
        this.keys = keys;
        this.request = request;
        this.result = result;
        ran = result.hasFailedCompare()
                ? request.wire.getOtherwiseList()
                : request.wire.getThenList();
    }

    CompletableFuture<TxnOutcome> outcome() {
        CompletableFuture<List<KeyListing>> all = completedFuture(new ArrayList<>());
        for (int i = 0; i < ran.size(); i++) {
            int position = i;
            if (ran.get(i).hasRange()) {
                all = all.thenCompose(listings -> listing(position).thenApply(listing -> {
                    listings.add(listing);
                    return listings;
                }));
            }
        }
        return all.thenApply(listings -> new TxnOutcome(request, result, List.copyOf(listings)))
                .exceptionally(failure -> withoutReads(RaftdException.of(failure)));
    }

    private TxnOutcome withoutReads(RaftdException failure) {
        if (result.getResultsOmitted()) {
            return new TxnOutcome(request, result, null);
        }
        if (!changedKeys()) {
            throw failure;
        }
        // Any other code would say that nothing has changed.
        throw RaftdException.of(
                ErrorCode.UNKNOWN_OUTCOME,
                "the transaction took effect at revision " + result.getRevision()
                        + ", but not all of its results could be fetched: "
                        + failure.getMessage());
    }

    private boolean changedKeys() {
        return result.getDeleted() > 0 || ran.stream().anyMatch(Txn.Op::hasPut);
    }

    private CompletableFuture<KeyListing> listing(int position) {
        Txn.Range range = ran.get(position).getRange();
        long limit = range.getLimit() == 0 ? Integer.MAX_VALUE : range.getLimit();
        if (!result.getResultsOmitted()) {
            KeyListing given = KeyListing.of(result.getResults(position), range.getRevision());
            if (!given.more() || given.items().size() == limit) {
                return completedFuture(given);
            }
        }
        List<Txn.Op> earlier =
                range.getRevision() == 0 && changedKeys() ? ran.subList(0, position) : List.of();
        Predicate<KeyItem> written = item -> earlier.stream().anyMatch(op -> writes(op, item));
        long before = range.getRevision() != 0
                ? range.getRevision()
                : result.getRevision() - (changedKeys() ? 1 : 0);
        long revision = earlier.stream().allMatch(Txn.Op::hasRange) ? before : result.getRevision();

        TxnOp.Read read = new TxnOp.Read(range.toBuilder().clearLimit());
        CompletableFuture<List<KeyItem>> items =
                collect(read.at(before), written.negate(), limit, new ArrayList<>());
        for (Txn.Op op : earlier) {
            byte[] key = op.getPut().getKey().toByteArray();
            if (op.hasPut() && Txns.range(range.getKeys()).contains(key)) {
                TxnOp.Read put =
                        new TxnOp.Read(range.toBuilder().setKeys(Txns.span(KeyRange.of(key))));
                items = items.thenCompose(found -> collect(put.at(revision), written, 1, found));
            }
        }
        return items.thenApply(found -> new KeyListing(
                found.stream().sorted(BY_KEY).limit(limit).toList(),
                revision,
                found.size() > limit));
    }

    private static boolean writes(Txn.Op op, KeyItem item) {
        return op.hasPut()
                ? op.getPut().getKey().equals(item.key().wire)
                : op.hasDelete()
                        && Txns.range(op.getDelete().getKeys())
                                .contains(item.key().toByteArray());
    }

    /** Adds the wanted items, page by page, until the range ends or there are over the limit. */
    private CompletableFuture<List<KeyItem>> collect(
            TxnOp.Read read, Predicate<KeyItem> wanted, long limit, List<KeyItem> found) {
        return keys.page(read).thenCompose(page -> {
            page.items().stream().filter(wanted).forEach(found::add);
            return page.more() && found.size() <= limit
                    ? collect(read.after(page), wanted, limit, found)
                    : completedFuture(found);
        });
    }
}
