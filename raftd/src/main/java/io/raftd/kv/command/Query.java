package io.raftd.kv.command;

import io.raftd.keys.KeyRange;
import io.raftd.node.port.StateMachine;
import org.jspecify.annotations.Nullable;

/** A read-only request to the key-value store. */
public sealed interface Query extends StateMachine.Query {
    /** Reads one key. The result is a {@link QueryResult.Got}. */
    record Get(byte[] key) implements Query {}

    /**
     * Reads one page of the keys that start with {@code prefix}, in unsigned lexicographic order.
     * The result is a {@link QueryResult.Page}.
     *
     * @param after the key after which the page starts, or empty to start at the first key
     * @param limit the maximum number of items, or 0 for no limit
     * @param maxBytes the maximum sum of {@link Item#bytes}. The first item is returned even if it
     *     exceeds this size.
     */
    record Scan(byte[] prefix, byte[] after, int limit, int maxBytes) implements Query {
        /** The default and maximum size of a page. */
        public static final int PAGE_BYTES = 256 << 10;

        public Scan {
            if (limit < 0) {
                throw new IllegalArgumentException("the limit " + limit + " is negative");
            }
            if (maxBytes < 1 || maxBytes > PAGE_BYTES) {
                throw new IllegalArgumentException(
                        "page of " + maxBytes + " bytes is not within 1 to " + PAGE_BYTES);
            }
        }
    }

    /**
     * Runs a transaction that cannot write. The result is a {@link TransactionResult} or
     * {@link Declined}.
     */
    record ReadOnly(Transaction transaction) implements Query {
        public ReadOnly {
            if (!transaction.isReadOnly()) {
                throw new IllegalArgumentException("a query must not write");
            }
        }
    }

    /**
     * Reads one page of the store's history of changes to keys. The result is a
     * {@link QueryResult.Changes} or {@link Declined}.
     *
     * @param from the first revision to read, or 0 to start at the oldest revision in the history.
     *     A revision is the number that the store assigns to a write.
     * @param previous whether the size of a change includes the key's state before the change
     */
    record Changes(KeyRange keys, long from, boolean previous) implements Query {
        /**
         * The maximum size of a page. A revision is never split across pages, so this also limits
         * the size of the changes that can be read from one revision.
         */
        public static final int MAX_BYTES = 16 << 20;
    }

    /**
     * Describes one lease, or all leases if the id is 0. The result is a
     * {@link QueryResult.Leases}.
     *
     * @param keys selects which of each lease's keys to list. If it is null, no keys are listed.
     * @param clusterTimeMs the current time on the clock that timestamps log entries. It is used to
     *     compute how long each lease has left.
     */
    record Leases(long id, @Nullable KeyRange keys, long clusterTimeMs) implements Query {}

    /** Estimates the work of a transaction. The result is a {@link QueryResult.Cost}. */
    record Cost(Transaction transaction) implements Query {}

    /** Reads the store's counters. The result is a {@link QueryResult.Totals}. */
    record Totals() implements Query {}
}
