package io.raftd.kv.command;

import io.raftd.node.port.StateMachine;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Query} to the key-value store. The byte arrays in a result are shared with
 * the store and must not be modified. Later writes to the store do not change these arrays.
 */
public sealed interface QueryResult extends StateMachine.Answer {

    /** Returns the store's revision (its counter of writes) at the time of the query. */
    long revision();

    /**
     * The result of a {@link Query.Get}.
     *
     * @param item the item, or null if the key does not exist
     */
    record Got(@Nullable Item item, long revision) implements QueryResult {}

    /**
     * Describes one lease, which is a timer that deletes its keys when it expires.
     *
     * @param keys the lease's keys that the query asked for
     */
    record LeaseInfo(long id, long ttlMs, long remainingMs, List<byte[]> keys) {}

    /**
     * The result of a {@link Query.Cost}.
     *
     * @param visits how many keys the transaction visits
     * @param excessive whether the transaction would hold up other writes for too long
     */
    record Cost(long visits, boolean excessive, long revision) implements QueryResult {}

    /**
     * The result of a {@link Query.Totals}: the store's counters.
     *
     * @param oldest the oldest revision in the store's history of changes
     * @param expiredLeases the number of leases that have expired since the store was loaded
     * @param historySinceMs a cluster time that the history reaches back to
     * @param historyShortUntilMs until which cluster time lack of space keeps the history too short
     * @param compacted the revision of the last compaction by a client since the store was loaded
     * @param lastRestore the id of the last restore or import, or null
     */
    record Totals(
            long revision,
            long keys,
            long oldest,
            long historyBytes,
            long historyLimit,
            long leases,
            long expiredLeases,
            long locks,
            long lockWaiters,
            long historySinceMs,
            long historyShortUntilMs,
            long compacted,
            @Nullable UUID lastRestore)
            implements QueryResult {}
}
