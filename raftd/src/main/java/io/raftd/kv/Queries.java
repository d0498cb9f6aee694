package io.raftd.kv;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.TransactionResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Answers the queries that are small enough for one turn. Larger reads use {@link StoreReader}. */
record Queries(KeySpace keys, HistoryPolicy policy) {
    /** About how many changes one page examines, so that it is quick even if few of them match. */
    private static final int EXAMINED_PER_PAGE = 8192;

    private static final int LEASE_INFO_BYTES = 32;

    QueryResult answer(Query query) {
        if (query instanceof Query.Get get) {
            return new QueryResult.Got(keys.get(get.key()), keys.revision());
        }
        if (query instanceof Query.Scan scan) {
            return scan(scan);
        }
        if (query instanceof Query.ReadOnly read) {
            return (QueryResult) new TransactionRun(keys, read.transaction()).finish();
        }
        if (query instanceof Query.Changes changes) {
            return changes(changes);
        }
        if (query instanceof Query.Leases leases) {
            return leases(leases);
        }
        if (query instanceof Query.Cost cost) {
            return new QueryResult.Cost(
                    TransactionCost.isExcessive(cost.transaction(), keys), keys.revision());
        }
        if (query instanceof Query.Totals) {
            return totals();
        }
        throw new IllegalArgumentException("not a query to this store: " + query);
    }

    private QueryResult scan(Query.Scan scan) {
        KeyRange range = KeyRange.prefix(scan.prefix());
        if (scan.after().length > 0 && Arrays.compareUnsigned(scan.after(), scan.prefix()) >= 0) {
            range = range.after(scan.after());
        }
        List<Item> items = new ArrayList<>();
        long bytes = 0;
        boolean more = false;
        for (KeyCursor cursor = keys.at(0).cursor(range); !more && cursor.advance(); ) {
            Item item = cursor.item();
            bytes += item.bytes();
            more = !items.isEmpty() && (bytes > scan.maxBytes() || items.size() == scan.limit());
            if (!more) {
                items.add(item);
            }
        }
        return new QueryResult.Page(items, more, keys.revision(), keys.table().size());
    }

    private QueryResult changes(Query.Changes query) {
        long oldest = keys.oldestRevision();
        if (query.from() != 0 && query.from() < oldest) {
            return new Declined(Declined.Cause.COMPACTED, oldest);
        }
        History history = keys.history();
        ChangeCursor cursor = new ChangeCursor(
                history, keys.base(), history.positionOf(Math.max(oldest, query.from())), 0);
        List<Change> found = new ArrayList<>();
        long through = keys.revision();
        long bytes = 0;
        for (int examined = 0; cursor.advance(); examined++) {
            boolean full = bytes >= Query.Scan.PAGE_BYTES || examined >= EXAMINED_PER_PAGE;
            if (full && cursor.index() == 0) {
                through = cursor.revision() - 1;
                break;
            }
            if (cursor.isIn(query.keys())) {
                Change change = cursor.change();
                found.add(change);
                bytes += change.bytes(query.previous());
                if (bytes > Query.Changes.MAX_BYTES) {
                    return endBefore(cursor.revision(), found);
                }
            }
        }
        return new QueryResult.Changes(found, through, keys.revision(), oldest);
    }

    /**
     * Ends a page just before a revision whose changes do not fit. If they would not fit even on an
     * empty page, the query is declined as if the history no longer held that revision.
     */
    private QueryResult endBefore(long revision, List<Change> found) {
        found.removeIf(change -> change.revision() == revision);
        return found.isEmpty()
                ? new Declined(Declined.Cause.COMPACTED, revision + 1)
                : new QueryResult.Changes(
                        found, revision - 1, keys.revision(), keys.oldestRevision());
    }

    private QueryResult leases(Query.Leases query) {
        LeaseView leases = new LeaseView(keys.leases(), keys.nowMs());
        long nowMs = query.clusterTimeMs();
        boolean all = query.id() == 0;
        KeyRange listed = query.keys();
        List<LeaseInfo> found = new ArrayList<>();
        long room = TransactionResult.MAX_BYTES;
        LeaseInfo lease = all ? leases.after(0, nowMs) : leases.get(query.id(), nowMs);
        while (lease != null && room > 0) {
            List<byte[]> attached = new ArrayList<>();
            byte[] key = leases.keyAfter(lease.id(), new byte[0]);
            while (listed != null && key != null && room > 0) {
                if (listed.contains(key)) {
                    attached.add(key);
                    room -= key.length + Integer.BYTES;
                }
                key = leases.keyAfter(lease.id(), key);
            }
            found.add(new LeaseInfo(lease.id(), lease.ttlMs(), lease.remainingMs(), attached));
            room -= LEASE_INFO_BYTES;
            lease = all ? leases.after(lease.id(), nowMs) : null;
        }
        return new QueryResult.Leases(found, room <= 0, keys.revision());
    }

    private QueryResult totals() {
        return new QueryResult.Totals(
                keys.revision(),
                keys.table().size(),
                keys.oldestRevision(),
                keys.history().bytes(),
                keys.history().limit(),
                keys.leases().byId().size(),
                keys.leases().expired(),
                keys.table().locks(),
                keys.table().lockWaiters(),
                keys.history().oldestMs(keys.nowMs()),
                policy.shortUntilMs(keys.history()),
                keys.history().compacted());
    }
}
