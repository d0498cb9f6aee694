package io.raftd.kv;

import io.raftd.node.StateMachine;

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
}
