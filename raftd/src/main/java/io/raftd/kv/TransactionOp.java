package io.raftd.kv;

import io.raftd.keys.KeyRange;

import org.jspecify.annotations.Nullable;

/**
 * One operation of a {@link Transaction}. The order of the enum constants is part of the log
 * format.
 */
public sealed interface TransactionOp
        permits TransactionOp.Range, TransactionOp.Put, TransactionOp.Delete, Transaction {
    /**
     * Reads keys in ascending order.
     *
     * @param revision the revision to read at, or 0 for the current state
     * @param limit the maximum number of items, or 0 for no limit
     * @param count whether to count the keys that are not returned
     */
    record Range(KeyRange keys, long revision, long limit, Detail detail, boolean count)
            implements TransactionOp {
        public Range {
            if (revision < 0 || limit < 0) {
                throw new IllegalArgumentException(
                        "the revision " + revision + " or the limit " + limit + " is negative");
            }
        }
    }

    /** How much a {@link Range} returns of each item. */
    enum Detail {
        FULL,
        KEYS,
        NONE
    }

    /**
     * Writes a key.
     *
     * @param value the new value, or null to keep the value of a key that must exist
     * @param operand the lease id or the ttl in ms, depending on {@code expiry}
     * @param previous whether to return the item that is replaced
     */
    record Put(byte[] key, byte @Nullable [] value, Expiry expiry, long operand, boolean previous)
            implements TransactionOp {
        public Put {
            Command.checkKey(key);
            if (expiry == Expiry.TTL) {
                CoordinationCommand.checkTtl(operand);
            }
        }
    }

    /** When the key of a {@link Put} expires. */
    enum Expiry {
        NEVER,
        /** With an existing lease. */
        LEASE,
        /** With a new lease, which exists only as long as it has keys. */
        TTL,
        /** As before. The key must exist. */
        KEEP
    }

    /** Deletes keys. {@code previous} says whether to return the deleted items. */
    record Delete(KeyRange keys, boolean previous) implements TransactionOp {}
}
