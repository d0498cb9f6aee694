package io.raftd.kv;

import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;

/** This node's own store, as far as it has applied the log. Use it only on the event loop. */
@FunctionalInterface
public interface LocalStore {
    QueryResult query(Query query);

    default QueryResult.Totals totals() {
        return (QueryResult.Totals) query(new Query.Totals());
    }
}
