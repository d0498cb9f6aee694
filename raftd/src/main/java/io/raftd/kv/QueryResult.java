package io.raftd.kv;

import io.raftd.node.StateMachine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Query} to the key-value store. Its arrays are shared with the store and
 * must not be modified. They stay valid after later writes.
 */
public sealed interface QueryResult extends StateMachine.Answer
        permits QueryResult.Got,
                QueryResult.Page,
                QueryResult.Changes,
                QueryResult.Leases,
                QueryResult.Totals,
                TransactionResult,
                Declined {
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

    /**
     * The changes of whole revisions, in order.
     *
     * @param through the last revision that the page covers
     * @param oldest the oldest revision that is kept
     */
    record Changes(List<Change> changes, long through, long revision, long oldest)
            implements QueryResult {}

    /** Some leases. {@code more} says that the size limit cut off leases or keys. */
    record Leases(List<LeaseInfo> leases, boolean more, long revision) implements QueryResult {}

    /** A lease with the requested keys. */
    record LeaseInfo(long id, long ttlMs, long remainingMs, List<byte[]> keys) {}

    /**
     * The store's counters.
     *
     * @param oldest the oldest revision that is kept
     * @param expiredLeases the number of leases that have expired since the store was loaded
     */
    record Totals(
            long revision,
            long keys,
            long oldest,
            long historyBytes,
            long historyLimit,
            long leases,
            long expiredLeases)
            implements QueryResult {
        /** Returns whether the store has reached {@link CoordinationCommand#LEVEL}. */
        public boolean keepsHistory() {
            return historyLimit > 0;
        }
    }
}
