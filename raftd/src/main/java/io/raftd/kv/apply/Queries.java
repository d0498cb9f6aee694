package io.raftd.kv.apply;

import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.kv.mvcc.KeySpace;

/** Answers the queries that are small enough for one turn. Larger reads use {@link StoreReader}. */
public record Queries(KeySpace keys, HistoryPolicy policy, Restores restores) {

    public QueryResult answer(Query query) {
        return switch (query) {
            case Query.Get(byte[] key) -> new QueryResult.Got(keys.get(key), keys.revision());
            case Query.Cost(var transaction) -> TransactionCost.estimate(transaction, keys);
            case Query.Totals() -> totals();
        };
    }

    private QueryResult totals() {
        Restores.Restored restored = restores.last();
        return new QueryResult.Totals(
                keys.revision(),
                keys.table().size(),
                Math.max(keys.oldestRevision(), keys.oldestReadable()),
                keys.history().bytes(),
                keys.history().limit(),
                keys.leases().byId().size(),
                keys.leases().expired(),
                keys.table().locks(),
                keys.table().lockWaiters(),
                keys.retention().oldestMs(keys.nowMs()),
                policy.shortUntilMs(keys.history()),
                keys.retention().compacted(),
                restored == null ? null : restored.id());
    }
}
