package io.raftctl.storage.past;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.storage.files.StartRevision;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the cluster's history of changes. */
public final class ChangeHistory {
    private static final KeyRange ALL = KeyRange.prefix(new byte[0]);

    /**
     * The most changes in a page, so that even a busy node answers before the request times out.
     */
    private static final int PAGE_CHANGES = 8192;

    private final Store store;

    public ChangeHistory(ClusterClient client) {
        store = Store.of(client).interruptible();
    }

    /**
     * Returns the revision at which to start reading the changes of this entry and all later ones.
     * Returns null if the history does not reach back so far, or records no log indexes.
     */
    public @Nullable Long revisionOf(long index) {
        ChangePage oldest = page(ALL, 0, 0, 1, false);
        if (oldest == null || !begins(oldest, index)) {
            return null;
        }
        long low = oldest.getChanges(0).getItem().getModRevision();
        long high = oldest.getRevision();
        // One entry may make several revisions, so the search ends at a change before the entry.
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            ChangePage page = page(ALL, middle, 0, 1, false);
            if (page == null) {
                return null;
            } else if (begins(page, index - 1)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the index of the entry that made a revision, or 0 if the history does not say. */
    public long indexOf(long revision) {
        ChangePage page = page(ALL, revision, 0, 1, false);
        return page == null
                        || page.getChangesCount() == 0
                        || page.getChanges(0).getItem().getModRevision() != revision
                ? 0
                : page.getChanges(0).getLogIndex();
    }

    /**
     * Returns whether two numbers, taken as revisions, may name other log entries than they do as
     * indexes. A cluster whose revision has jumped has never had the low ones.
     */
    public boolean mayBeOtherWrites(long from, long to) {
        long newest = store.read(Txn.Range.newBuilder()
                        .setKeys(Txns.span(ALL))
                        .setLimit(1)
                        .setDetail(Txn.Range.Detail.KEYS))
                .getRevision();
        if (to > newest) {
            return false;
        }
        long index = indexOf(to);
        boolean skipped = index == 0 && to < StartRevision.MARGIN && newest >= StartRevision.MARGIN;
        return !skipped && (index != to || indexOf(from) != from);
    }

    /** Returns whether a page begins with a change by an entry up to this index. */
    private static boolean begins(ChangePage page, long index) {
        long first = page.getChangesCount() == 0 ? 0 : page.getChanges(0).getLogIndex();
        return first > 0 && first <= index;
    }

    /**
     * Passes on the changes from a revision up to now.
     *
     * @param previous whether each change needs the key's previous state
     * @return the revision to continue with, or null if the history has dropped some of them
     */
    public @Nullable Long read(
            KeyRange keys, long from, BooleanSupplier previous, Consumer<ChangePage> to) {
        long next = from;
        long end = Long.MAX_VALUE;
        for (int skip = 0; next <= end; ) {
            ChangePage page = page(keys, next, skip, PAGE_CHANGES, previous.getAsBoolean());
            if (page == null) {
                return null;
            }
            to.accept(page);
            end = Math.min(end, page.getRevision());
            next = Math.max(next, page.getThrough() + 1);
            skip = page.getSkip();
        }
        return next;
    }

    /** Returns the first entry from which on the history has all changes. */
    long firstIndex() {
        ChangePage oldest = page(ALL, 0, 0, 1, false);
        long first = oldest == null || oldest.getChangesCount() == 0
                ? 0
                : oldest.getChanges(0).getLogIndex();
        boolean whole = oldest != null
                && oldest.getOldest() <= 1
                && (first > 0 || oldest.getChangesCount() == 0);
        // The oldest change may be only the last one of its entry.
        return whole ? 1 : first == 0 ? Long.MAX_VALUE : first + 1;
    }

    /** Reads the next page for {@link LeaseEnds}, or returns null if the history has dropped it. */
    @Nullable
    ChangePage page(KeyRange keys, long from, int skip) {
        return page(keys, from, skip, PAGE_CHANGES, false);
    }

    /**
     * Reads a page of changes, or returns null if the history has dropped revision {@code from}.
     */
    private @Nullable ChangePage page(
            KeyRange keys, long from, int skip, int limit, boolean previous) {
        Request.Builder request = Request.newBuilder();
        request.getHistoryBuilder()
                .getReadBuilder()
                .setFrom(from)
                .setSkip(skip)
                .setLimit(limit)
                .setPrevious(previous)
                .setFragments(true)
                .getKeysBuilder()
                .setKey(ByteString.copyFrom(keys.key()))
                .setEnd(ByteString.copyFrom(keys.end()));
        Outcome outcome = store.attempt(request);
        return outcome.response().getRejection().getCause() == Rejection.Cause.COMPACTED
                ? null
                : Failure.check(outcome).response().getChanges();
    }
}
