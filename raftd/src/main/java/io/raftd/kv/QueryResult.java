package io.raftd.kv;

import io.raftd.node.StateMachine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Query} to the key-value store. Its arrays are shared with the store and
 * must not be modified. They stay valid after later writes.
 */
public sealed interface QueryResult extends StateMachine.Answer {
    /** Returns the store's revision at the time of the query. */
    long revision();

    /**
     * The result of a {@link Query.Get}.
     *
     * @param item the item, or null if the key does not exist
     */
    record Got(@Nullable Item item, long revision) implements QueryResult {}

    /**
     * The result of a {@link Query.Scan}.
     *
     * @param more whether more matching keys follow this page
     * @param keys the number of keys in the whole store
     */
    record Page(List<Item> items, boolean more, long revision, long keys) implements QueryResult {}
}
