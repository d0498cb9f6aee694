package io.raftd.kv.command;

import io.raftd.node.port.StateMachine;

/** A read-only request to the key-value store. */
public sealed interface Query extends StateMachine.Query {
    /** Reads one key. The result is a {@link QueryResult.Got}. */
    record Get(byte[] key) implements Query {}

    /** Estimates the work of a transaction. The result is a {@link QueryResult.Cost}. */
    record Cost(Transaction transaction) implements Query {}

    /** Reads the store's counters. The result is a {@link QueryResult.Totals}. */
    record Totals() implements Query {}
}
