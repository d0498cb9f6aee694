package io.raftd.kv.mvcc;

import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.node.port.StateMachine;

/** This node's own store, as far as it has applied the log. Use it only on the event loop. */
@FunctionalInterface
public interface LocalStore {
    StateMachine.Answer query(StateMachine.Query query);

    default StoreReader reader() {
        return (StoreReader) query(StoreReader.QUERY);
    }

    default QueryResult.Totals totals() {
        return (QueryResult.Totals) query(new Query.Totals());
    }
}
