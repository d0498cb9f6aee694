package io.raftd.kv;

import io.raftd.keys.KeyRange;
import io.raftd.kv.ChangeHistory.Kept;
import io.raftd.kv.LeaseTable.Granted;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.TransactionResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers read-only queries about the key-value store's history of changes, its leases and its
 * counters. A lease is a timer that deletes its keys when it expires.
 */
record CoordinationQueries(Items items) {
    /**
     * The approximate number of changes to examine for one page of results. The limit keeps a query
     * fast even if few changes match.
     */
    private static final int EXAMINED_PER_PAGE = 8192;

    private static final int LEASE_INFO_BYTES = 32;

    QueryResult changes(Query.Changes query) {
        long oldest = items.oldestRevision();
        if (query.from() != 0 && query.from() < oldest) {
            return new Declined(Declined.Cause.COMPACTED, oldest);
        }
        ChangeHistory history = items.history();
        List<Change> found = new ArrayList<>();
        long through = items.revision();
        long bytes = 0;
        int first = history.positionOf(query.from());
        for (int i = first; i < history.size(); i++) {
            Kept kept = history.get(i);
            boolean full = bytes >= Query.Scan.PAGE_BYTES || i - first >= EXAMINED_PER_PAGE;
            if (full && kept.revision() != history.get(i - 1).revision()) {
                through = kept.revision() - 1;
                break;
            }
            if (query.keys().contains(kept.key())) {
                Change change = kept.change(items.base());
                found.add(change);
                bytes += change.bytes(query.previous());
                if (bytes > Query.Changes.MAX_BYTES) {
                    return endBefore(kept.revision(), found);
                }
            }
        }
        return new QueryResult.Changes(found, through, items.revision(), oldest);
    }

    /**
     * Ends a page just before {@code revision}, because the changes of that revision do not fit on
     * the page. If they would not fit even on an empty page, they can never be returned. The query
     * is then declined with COMPACTED, as if the history no longer held that revision.
     */
    private QueryResult endBefore(long revision, List<Change> found) {
        found.removeIf(change -> change.revision() == revision);
        return found.isEmpty()
                ? new Declined(Declined.Cause.COMPACTED, revision + 1)
                : new QueryResult.Changes(
                        found, revision - 1, items.revision(), items.oldestRevision());
    }

    /**
     * Describes the requested leases. {@code elapsedMs} is the time since the last applied log
     * entry, and is used to compute how long each lease has left.
     */
    QueryResult leases(Query.Leases query, long elapsedMs) {
        LeaseTable table = items.leases();
        long nowMs = table.clockMs() + Math.max(0, Math.min(elapsedMs, table.tickMs()));
        List<Granted> selected = new ArrayList<>();
        Granted named = table.get(query.id());
        if (named != null) {
            selected.add(named);
        } else if (query.id() == 0) {
            table.byId().forEach((id, lease) -> selected.add(lease));
        }
        List<LeaseInfo> found = new ArrayList<>();
        KeyRange listed = query.keys();
        long room = TransactionResult.MAX_BYTES;
        for (int i = 0; i < selected.size() && room > 0; i++) {
            Granted lease = selected.get(i);
            List<byte[]> keys = new ArrayList<>();
            if (listed != null) {
                for (byte[] key : table.keysOf(lease.id())) {
                    if (room > 0 && listed.contains(key)) {
                        keys.add(key);
                        room -= key.length + Integer.BYTES;
                    }
                }
            }
            found.add(new LeaseInfo(
                    lease.id(), lease.ttlMs(), Math.max(0, lease.deadlineMs() - nowMs), keys));
            room -= LEASE_INFO_BYTES;
        }
        return new QueryResult.Leases(found, room <= 0, items.revision());
    }

    QueryResult totals() {
        return new QueryResult.Totals(
                items.revision(),
                items.cells().size(),
                items.oldestRevision(),
                items.history().bytes(),
                items.history().limit(),
                items.leases().byId().size(),
                items.leases().expired());
    }
}
